package io.kserf.cli.doctor;

/**
 * The result of one check. Texts may contain what peers have sent, including control characters.
 *
 * @param check such as {@code udp 10.0.0.9:7946}
 * @param remedy what to do about it; empty only where all is well
 */
public record Finding(Verdict verdict, String check, String found, String remedy) {
  /** The severity. */
  public enum Verdict {
    OK("ok"),
    /** Works, but may not for long, or not everywhere. */
    WARN("warn"),
    FAIL("FAIL");

    private final String text;

    Verdict(String text) {
      this.text = text;
    }

    /** As it is printed. */
    public String text() {
      return text;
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

  public boolean isFailure() {
    return verdict == Verdict.FAIL;
  }
}
