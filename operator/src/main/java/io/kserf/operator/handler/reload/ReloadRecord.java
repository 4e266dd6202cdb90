package io.kserf.operator.handler.reload;

import io.kserf.operator.common.util.Digest;
import io.kserf.operator.common.util.Enums;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * The last reload of a pod. It is stored in an annotation of the pod, so it survives restarts of
 * the operator and of the reloader.
 *
 * @param time when the pod was told
 * @param version the {@linkplain PodFiles#version version} of the files
 * @param layout the {@linkplain PodFiles#layout layout} of the files
 * @param containers a digest of the containers that were running
 * @param settings the version of the SerfHandler's settings
 * @param message why the reload has failed; otherwise empty
 */
record ReloadRecord(
    Stage stage,
    Instant time,
    String version,
    String layout,
    String containers,
    String settings,
    String message) {
  private static final int FIELDS = 7;
  private static final int MAX_LENGTH = 1024;
  private static final int MAX_KEY_LENGTH = 63;

  ReloadRecord {
    time = time.truncatedTo(ChronoUnit.MILLIS);
  }

  enum Stage {
    /** The pod has started with the files. */
    STARTED,
    /** The pod was told. */
    TOLD,
    /** The pod was told after another pod had gone first, and has refused. */
    REFUSED,
    /** The pod has gone first, and has to stay ready. */
    VERIFYING,
    /** The pod has gone first with a correction, and has to become ready again. */
    RECOVERING,
    /** The pod has gone first and has failed, which halts the rollout. */
    HALTED
  }

  /** Each SerfHandler has its own annotation, because a pod can have several servers. */
  static String annotationOf(String handler) {
    return "reload.kserf.io/" + (handler.length() <= MAX_KEY_LENGTH ? handler : Digest.of(handler));
  }

  /** Returns nothing for a text that {@link #format} has not written. */
  static Optional<ReloadRecord> parse(String text) {
    var fields = text.split(",", FIELDS);
    for (var stage : Stage.values()) {
      if (fields.length == FIELDS
          && text.length() <= MAX_LENGTH
          && Enums.nameOf(stage).equals(fields[0])
          && fields[1].matches("[0-9]{1,15}")) {
        return Optional.of(
            new ReloadRecord(
                stage,
                Instant.ofEpochMilli(Long.parseLong(fields[1])),
                fields[2],
                fields[3],
                fields[4],
                fields[5],
                fields[6]));
      }
    }
    return Optional.empty();
  }

  String format() {
    return String.join(
        ",",
        Enums.nameOf(stage),
        Long.toString(time.toEpochMilli()),
        version,
        layout,
        containers,
        settings,
        message);
  }

  ReloadRecord with(Stage next, String why) {
    return new ReloadRecord(next, time, version, layout, containers, settings, why);
  }

  /** Returns a record that leaves the pod pending. */
  ReloadRecord withoutVersion() {
    return new ReloadRecord(stage, time, "", layout, containers, settings, message);
  }

  boolean isOfFirstPod() {
    return stage == Stage.VERIFYING || stage == Stage.RECOVERING || stage == Stage.HALTED;
  }

  /**
   * Whether the pod needs no further reload for these files. New settings repeat a reload that has
   * failed. They can also name other volumes, which changes the version although no file was
   * written.
   */
  boolean covers(PodFiles files, String currentSettings) {
    boolean isSameVersion = version.equals(files.version());
    if (settings.equals(currentSettings)) {
      return isSameVersion;
    }
    return switch (stage) {
      case HALTED, REFUSED -> false;
      case STARTED, VERIFYING, RECOVERING -> isSameVersion;
      case TOLD -> isSameVersion || files.arrivedAt().isBefore(time);
    };
  }
}
