package io.kserf.operator.handler.reload;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVarSource;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.VolumeProjection;
import io.kserf.api.v1alpha1.handler.Reload;
import io.kserf.operator.common.resources.Problem;
import io.kserf.operator.kubernetes.ContainerPorts;
import io.kserf.operator.kubernetes.watches.Fields;
import io.kserf.rpc.protocol.ReloadRpc;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * How a pod mounts the ConfigMaps and Secrets of a SerfHandler. A kubelet refreshes only the
 * volumes that are mounted as a whole. Pure.
 *
 * @param volumes empty if the pod cannot be reloaded
 * @param containers the names of the containers that have to reload
 * @param mixedSources the ConfigMaps and Secrets in {@linkplain FileVersions mixed volumes}
 * @param usesSecrets whether the pod uses any Secret, which the answer to a reload might quote
 * @param problem why a change would not reach the pod
 */
record PodMounts(
    List<ReloadRpc.Volume> volumes,
    List<String> containers,
    List<Source> mixedSources,
    boolean usesSecrets,
    Optional<Problem> problem) {
  /** The fields of a volume that {@link #of} reads. */
  static final List<String> VOLUME_FIELDS =
      List.of(
          "name",
          "configMap.name",
          "secret.secretName",
          "csi.driver",
          "projected.sources.configMap.name",
          "projected.sources.secret.name",
          "projected.sources.serviceAccountToken.path",
          "projected.sources.downwardAPI.items.path",
          "projected.sources.clusterTrustBundle.path",
          "projected.sources.podCertificate");

  /** The fields of a container that {@link #of} reads. */
  static final List<String> CONTAINER_FIELDS =
      List.of(
          "name",
          "volumeMounts.name",
          "volumeMounts.subPath",
          "volumeMounts.subPathExpr",
          "envFrom.configMapRef.name",
          "envFrom.secretRef.name",
          "env.valueFrom.configMapKeyRef.name",
          "env.valueFrom.secretKeyRef.name");

  static PodMounts of(Pod pod, Reload spec) {
    var wanted =
        Stream.concat(
                spec.configMaps().stream().map(Source::configMap),
                spec.secrets().stream().map(Source::secret))
            .distinct()
            .toList();
    var named = spec.signal() == null ? null : spec.signal().container();
    var containers =
        ContainerPorts.longRunning(pod)
            .filter(container -> named == null || named.equals(container.getName()))
            .toList();
    var volumes = new ArrayList<ReloadRpc.Volume>();
    var readers = new TreeSet<String>();
    var mixed = new HashSet<Source>();
    var unmounted = new ArrayList<>(wanted);
    for (var volume : pod.getSpec().getVolumes()) {
      var sources = sourcesOf(volume);
      var mounting =
          containers.stream()
              .filter(container -> mountsOf(volume, container).anyMatch(PodMounts::isWhole))
              .toList();
      if (mounting.isEmpty() || Collections.disjoint(sources, wanted)) {
        continue;
      }
      var ignoredFiles = selfChangingFilesOf(volume);
      volumes.add(new ReloadRpc.Volume(kindOf(volume), volume.getName(), ignoredFiles));
      mounting.forEach(container -> readers.add(container.getName()));
      unmounted.removeAll(sources);
      if (!ignoredFiles.isEmpty()) {
        mixed.addAll(sources);
      }
    }
    return new PodMounts(
        volumes,
        List.copyOf(readers),
        wanted.stream().filter(mixed::contains).toList(),
        usesSecrets(pod),
        unmounted.stream().findFirst().map(source -> explain(source, pod, containers)));
  }

  private static Problem explain(Source source, Pod pod, List<Container> containers) {
    if (containers.isEmpty()) {
      return Problem.temporary(
          "ContainerNotFound",
          "the pod has no container with the name in spec.reload.signal.container");
    }
    for (var container : containers) {
      for (var volume : pod.getSpec().getVolumes()) {
        if (sourcesOf(volume).contains(source)
            && mountsOf(volume, container).findAny().isPresent()) {
          return Problem.temporary(
              "SubPathMount",
              source
                  + " is mounted with subPath, which Kubernetes never refreshes: mount the whole volume");
        }
      }
      if (environmentOf(container).contains(source)) {
        return Problem.temporary(
            "EnvironmentVariable",
            source
                + " sets environment variables, which change only when a container restarts: read these values from a volume");
      }
    }
    return Problem.temporary(
        "NotMounted",
        source
            + " is not mounted in a container that would be reloaded: check spec.reload and spec.podSelector");
  }

  /** A CSI volume may hold secrets from an external store. */
  private static boolean usesSecrets(Pod pod) {
    var spec = pod.getSpec();
    var sources = new ArrayList<Source>();
    spec.getVolumes().forEach(volume -> sources.addAll(sourcesOf(volume)));
    spec.getContainers().forEach(container -> sources.addAll(environmentOf(container)));
    spec.getInitContainers().forEach(container -> sources.addAll(environmentOf(container)));
    return sources.stream().anyMatch(Source::isSecret)
        || spec.getVolumes().stream().anyMatch(volume -> volume.getCsi() != null)
        || Fields.omittedFrom(pod).isPresent();
  }

  private static Stream<VolumeMount> mountsOf(Volume volume, Container container) {
    return container.getVolumeMounts().stream()
        .filter(mount -> mount.getName().equals(volume.getName()));
  }

  private static boolean isWhole(VolumeMount mount) {
    return mount.getSubPath() == null && mount.getSubPathExpr() == null;
  }

  private static String kindOf(Volume volume) {
    if (volume.getProjected() != null) {
      return "projected";
    }
    return volume.getSecret() != null ? "secret" : "configmap";
  }

  private static List<VolumeProjection> projectionsOf(Volume volume) {
    var projected = volume.getProjected();
    return projected == null || projected.getSources() == null ? List.of() : projected.getSources();
  }

  private static List<Source> sourcesOf(Volume volume) {
    var sources = new ArrayList<Source>();
    if (volume.getConfigMap() != null) {
      sources.add(Source.configMap(volume.getConfigMap().getName()));
    }
    if (volume.getSecret() != null) {
      sources.add(Source.secret(volume.getSecret().getSecretName()));
    }
    for (var projection : projectionsOf(volume)) {
      if (projection.getConfigMap() != null) {
        sources.add(Source.configMap(projection.getConfigMap().getName()));
      }
      if (projection.getSecret() != null) {
        sources.add(Source.secret(projection.getSecret().getName()));
      }
    }
    return sources;
  }

  private static List<String> selfChangingFilesOf(Volume volume) {
    var paths = new ArrayList<String>();
    for (var projection : projectionsOf(volume)) {
      if (projection.getServiceAccountToken() != null) {
        paths.add(projection.getServiceAccountToken().getPath());
      }
      if (projection.getDownwardAPI() != null) {
        projection.getDownwardAPI().getItems().forEach(item -> paths.add(item.getPath()));
      }
      if (projection.getClusterTrustBundle() != null) {
        paths.add(projection.getClusterTrustBundle().getPath());
      }
      if (projection.getPodCertificate() != null) {
        var certificate = projection.getPodCertificate();
        Collections.addAll(
            paths,
            certificate.getKeyPath(),
            certificate.getCertificateChainPath(),
            certificate.getCredentialBundlePath());
      }
    }
    return paths.stream().filter(Objects::nonNull).toList();
  }

  private static List<Source> environmentOf(Container container) {
    var sources = new ArrayList<Source>();
    for (var from : container.getEnvFrom()) {
      if (from.getConfigMapRef() != null) {
        sources.add(Source.configMap(from.getConfigMapRef().getName()));
      }
      if (from.getSecretRef() != null) {
        sources.add(Source.secret(from.getSecretRef().getName()));
      }
    }
    for (var variable : container.getEnv()) {
      var from = Objects.requireNonNullElseGet(variable.getValueFrom(), EnvVarSource::new);
      if (from.getConfigMapKeyRef() != null) {
        sources.add(Source.configMap(from.getConfigMapKeyRef().getName()));
      }
      if (from.getSecretKeyRef() != null) {
        sources.add(Source.secret(from.getSecretKeyRef().getName()));
      }
    }
    return sources;
  }
}
