package io.kserf.privileged;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;

/** Writes volumes into a directory as a kubelet does. */
public record KubeletDirectory(Path pods) {
  /** Swaps in new files for the pod's volume {@code config}, and returns the link. */
  public Path write(String podUid, String kind, Map<String, String> files) {
    try {
      var volume =
          Files.createDirectories(
              pods.resolve(podUid + "/volumes/kubernetes.io~" + kind + "/config"));
      var directory = Files.createTempDirectory(volume, "..");
      for (var file : files.entrySet()) {
        Files.writeString(directory.resolve(file.getKey()), file.getValue());
      }
      var link = Files.createSymbolicLink(volume.resolve("..data_tmp"), directory.getFileName());
      return Files.move(link, volume.resolve("..data"), StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
