package io.kserf.cli.doctor;

import java.util.Locale;

/**
 * The result of one check. Its texts may quote what peers sent, including control characters.
 *
 * @param check what was checked, such as {@code udp 10.0.0.9:7946}
 * @param remedy what the user should do, or empty if the verdict is OK
 */
record Finding(Verdict verdict, String check, String found, String remedy) {
  enum Verdict {
    OK,
    /** It works, but perhaps not for long or not everywhere. */
    WARN,
    FAIL;

    /** Returns the text to print. Only failures are in upper case, so that they stand out. */
    String text() {
      return this == FAIL ? name() : name().toLowerCase(Locale.ROOT);
    }
  }

  static Finding ok(String check, String found) {
    return new Finding(Verdict.OK, check, found, "");
  }

  static Finding warn(String check, String found, String remedy) {
    return new Finding(Verdict.WARN, check, found, remedy);
  }

  static Finding fail(String check, String found, String remedy) {
    return new Finding(Verdict.FAIL, check, found, remedy);
  }

  boolean isFailure() {
    return verdict == Verdict.FAIL;
  }
}
