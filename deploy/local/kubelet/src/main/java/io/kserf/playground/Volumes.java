package io.kserf.playground;

import io.fabric8.kubernetes.api.model.KeyToPath;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Provides a pod's ConfigMap, Secret, emptyDir and hostPath volumes as local directories. */
final class Volumes {
  private final KubernetesClient client;
  private final Pod pod;
  private final Path podDirectory;
  private final Path nodeDirectory;

  /**
   * @param podDirectory holds the volumes that live as long as the pod
   * @param nodeDirectory holds hostPath volumes, which outlive the pod
   */
  Volumes(KubernetesClient client, Pod pod, Path podDirectory, Path nodeDirectory) {
    this.client = client;
    this.pod = pod;
    this.podDirectory = podDirectory;
    this.nodeDirectory = nodeDirectory;
  }

  /**
   * Writes the current content of the volumes. Unchanged files are not touched.
   *
   * @return false while a required ConfigMap or Secret is missing
   * @throws UnsupportedPod if the stand-in does not support a volume's type
   */
  boolean refresh() {
    boolean complete = true;
    for (Volume volume : pod.getSpec().getVolumes()) {
      Map<String, byte[]> files = files(volume);
      if (files == null) {
        complete = false;
      } else {
        write(directory(volume), files);
      }
    }
    return complete;
  }

  /** Adds the local paths of the container's volume mounts to the map. */
  PathMap mounts(PathMap paths) {
    Map<String, Volume> byName =
        pod.getSpec().getVolumes().stream().collect(Collectors.toMap(Volume::getName, v -> v));

    for (VolumeMount mount : pod.getSpec().getContainers().getFirst().getVolumeMounts()) {
      Volume volume = byName.get(mount.getName());
      if (volume == null || mount.getSubPath() != null) {
        throw new UnsupportedPod(
            "mount " + mount.getMountPath() + " needs a volume and no subPath");
      }
      paths.with(mount.getMountPath(), directory(volume).toString());
    }
    return paths;
  }

  private Path directory(Volume volume) {
    return volume.getHostPath() != null
        ? nodeDirectory.resolve(volume.getHostPath().getPath().substring(1))
        : podDirectory.resolve("volumes").resolve(volume.getName());
  }

  private @Nullable Map<String, byte[]> files(Volume volume) {
    if (volume.getEmptyDir() != null || volume.getHostPath() != null) {

      return Map.of();
    }
    String namespace = pod.getMetadata().getNamespace();
    if (volume.getConfigMap() != null) {
      var source = volume.getConfigMap();
      var map = client.configMaps().inNamespace(namespace).withName(source.getName()).get();
      return map == null
          ? missing(source.getOptional())
          : select(map.getData(), source.getItems(), text -> text.getBytes(StandardCharsets.UTF_8));
    }
    if (volume.getSecret() != null) {
      var source = volume.getSecret();
      var secret = client.secrets().inNamespace(namespace).withName(source.getSecretName()).get();
      return secret == null
          ? missing(source.getOptional())
          : select(secret.getData(), source.getItems(), Base64.getDecoder()::decode);
    }
    throw new UnsupportedPod("volume " + volume.getName() + " is of an unsupported kind");
  }

  private static @Nullable Map<String, byte[]> missing(@Nullable Boolean optional) {
    return Boolean.TRUE.equals(optional) ? Map.of() : null;
  }

  /** Decodes the keys that the items select, or all keys if there are no items. */
  private static Map<String, byte[]> select(
      Map<String, String> data, List<KeyToPath> items, Function<String, byte[]> decoder) {
    var files = new TreeMap<String, byte[]>();
    if (items.isEmpty()) {
      data.forEach((key, text) -> files.put(key, decoder.apply(text)));
    }
    for (KeyToPath item : items) {
      if (data.get(item.getKey()) instanceof String text) {
        files.put(item.getPath(), decoder.apply(text));
      }
    }
    return files;
  }

  private static void write(Path directory, Map<String, byte[]> files) {
    try {
      Files.createDirectories(directory);
      for (var entry : files.entrySet()) {
        Path file = directory.resolve(entry.getKey());
        if (!Files.exists(file) || !Arrays.equals(Files.readAllBytes(file), entry.getValue())) {
          Files.createDirectories(file.getParent());
          Path fresh = file.resolveSibling("." + file.getFileName() + ".new");
          Files.move(Files.write(fresh, entry.getValue()), file, StandardCopyOption.ATOMIC_MOVE);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write to " + directory, e);
    }
  }
}
