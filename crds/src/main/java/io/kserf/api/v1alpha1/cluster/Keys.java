package io.kserf.api.v1alpha1.cluster;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import io.kserf.api.v1alpha1.common.ImmutableCopies;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The keyring. Keys are identified by fingerprints and are never shown. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
public record Keys(
    @JsonPropertyDescription(
            "The fingerprint of the primary key, which the agents encrypt with: a prefix of its"
                + " SHA-256 hash.")
        @Nullable String primary,
    @JsonPropertyDescription("Progress of the current key rotation, and the time of the last one.")
        @Nullable KeyRotation rotation,
    @JsonPropertyDescription("For each key, how many alive members have it.")
        @Size(max = MAX_LISTED)
        List<KeyUsage> heldBy) {

  /** The maximum number of listed keys. */
  public static final int MAX_LISTED = 32;

  public Keys {
    heldBy = ImmutableCopies.of(heldBy);
  }
}
