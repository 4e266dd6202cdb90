package io.kserf.operator.cluster.workload;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The current pod template of the DaemonSet.
 *
 * @param seenByController whether the DaemonSet controller has seen this template; a pod that is
 *     deleted before then is recreated from the old template
 * @param id identifies the template; each pod carries the ID of the template that it was created
 *     from
 */
public record PodTemplateRevision(boolean seenByController, String id) {
  /** A hash of what the operator has put into the template. */
  static final String HASH_ANNOTATION = "kserf.io/template";

  /** Set by {@code kubectl rollout restart}. */
  static final String RESTART_ANNOTATION = "kubectl.kubernetes.io/restartedAt";

  public static PodTemplateRevision of(Optional<DaemonSet> daemonSet) {
    if (!(daemonSet.orElse(null) instanceof DaemonSet set)) {
      return new PodTemplateRevision(false, "");
    }
    return new PodTemplateRevision(isSeen(set), idOf(set.getSpec().getTemplate().getMetadata()));
  }

  private static boolean isSeen(DaemonSet set) {
    long observed =
        Optional.ofNullable(set.getStatus())
            .map(status -> status.getObservedGeneration())
            .orElse(0L);
    return observed >= Optional.ofNullable(set.getMetadata().getGeneration()).orElse(1L);
  }

  /**
   * @param metadata the metadata of a template, or of a pod that was created from it
   */
  static String idOf(ObjectMeta metadata) {
    var annotations = Optional.ofNullable(metadata.getAnnotations()).orElse(Map.of());
    return Stream.of(HASH_ANNOTATION, RESTART_ANNOTATION)
        .flatMap(name -> Optional.ofNullable(annotations.get(name)).stream())
        .collect(Collectors.joining(" "));
  }
}
