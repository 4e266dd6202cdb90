package io.kserf.playground;

import java.nio.file.Path;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Maps the directories that a container sees to directories of this machine. There is no mount
 * namespace, so paths are rewritten in the command, the arguments and the environment, but not
 * inside files.
 */
final class PathMap {
  private final NavigableMap<String, String> mounts = new TreeMap<>();

  PathMap with(String containerPath, String localPath) {
    mounts.put(Path.of(containerPath).toString(), localPath);
    return this;
  }

  /** Rewrites a word that is a path, or a flag whose value is a path. */
  String rewrite(String word) {
    int start = word.startsWith("-") ? word.indexOf('=') + 1 : 0;
    String path = word.substring(start);
    // In descending order, a nested mount comes before its parent.
    for (var mount : mounts.descendingMap().entrySet()) {
      if ((path + "/").startsWith(mount.getKey() + "/")) {
        return word.substring(0, start)
            + mount.getValue()
            + path.substring(mount.getKey().length());
      }
    }
    return word;
  }
}
