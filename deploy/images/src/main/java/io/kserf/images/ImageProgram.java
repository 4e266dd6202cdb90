package io.kserf.images;

/** The programs that have an image. */
enum ImageProgram {
  AGENT("kserf", "agent/app"),
  OPERATOR("kserf-operator", "operator");

  /** The name of the program's launcher and of its image. */
  final String title;

  private final String module;

  ImageProgram(String title, String module) {
    this.title = title;
    this.module = module;
  }

  /** The name that deploy/images/build-rootfs expects. */
  String rootfsName() {
    return this == AGENT ? "agent" : "operator";
  }

  /** The Quarkus build output, relative to the repository root. */
  String application() {
    return module + "/target/quarkus-app";
  }
}
