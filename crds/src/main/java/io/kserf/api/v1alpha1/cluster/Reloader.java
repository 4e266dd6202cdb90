package io.kserf.api.v1alpha1.cluster;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Objects;

/** The process on each node that notices changed volumes and reloads their pods. */
@JsonIgnoreProperties(ignoreUnknown = true)
@RecordBuilder
public record Reloader(
    @JsonPropertyDescription(
            "Runs the reloader as root, with access to the volumes of all pods on its node, including their Secrets. The operator needs the role kserf-reload. Default: false.")
        @Default("false")
        boolean enabled,
    @JsonPropertyDescription(
            "Lets the reloader send signals. It then gets the node's process namespace and the capability KILL. Default: false.")
        @Default("false")
        boolean signals,
    @JsonPropertyDescription(
            "The kubelet's root directory on the nodes. Default: /var/lib/kubelet.")
        @Default("/var/lib/kubelet")
        @Size(max = 256)
        @ValidationRule(
            value = "self.matches('^(/[A-Za-z0-9_.@+-]+)+$') && !self.matches('/[.][.]?(/|$)')",
            message =
                "kubeletDirectory takes an absolute path such as /var/lib/kubelet, without . or .. and without a trailing slash")
        String kubeletDirectory) {

  /** The values of an empty object. */
  public static final Reloader DEFAULT = new Reloader(false, false, "/var/lib/kubelet");

  public Reloader {
    kubeletDirectory = Objects.requireNonNullElse(kubeletDirectory, "/var/lib/kubelet");
  }
}
