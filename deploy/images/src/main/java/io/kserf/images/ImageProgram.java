package io.kserf.images;

/** What an image is made for. */
enum ImageProgram {
  AGENT("kserf", "agent/app"),
  OPERATOR("kserf-operator", "operator");

  /** Its launcher's name, and its image's in a registry. */
  final String title;

  private final String module;

  ImageProgram(String title, String module) {
    this.title = title;
    this.module = module;
  }

  /** As deploy/images/build-rootfs calls it. */
  String rootfsName() {
    return this == AGENT ? "agent" : "operator";
  }

  /** Where Quarkus builds it, from the repository's root. */
  String application() {
    return module + "/target/quarkus-app";
  }
}
