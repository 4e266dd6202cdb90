package io.kserf.rpc.tls;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.Optional;

/**
 * Identifies a version of a file, so that a replacement can be detected. Symbolic links are
 * followed, because Kubernetes updates a mounted Secret by pointing a link to a new directory.
 *
 * @param key the inode, if the file system has inodes
 */
record FileVersion(FileTime modified, long size, Optional<Object> key) {
  private static final FileVersion ABSENT =
      new FileVersion(FileTime.fromMillis(0), -1, Optional.empty());

  static FileVersion of(Path file) {
    try {
      var attributes = Files.readAttributes(file, BasicFileAttributes.class);
      return new FileVersion(
          attributes.lastModifiedTime(),
          attributes.size(),
          Optional.ofNullable(attributes.fileKey()));
    } catch (IOException e) {
      return ABSENT; // The error is reported when the file is read.
    }
  }
}
