package io.kserf.api.v1alpha1.common;

/** CEL expressions that the validation rules of several kinds share. */
public final class CelRules {
  /** True if the value is a duration in Go's notation, such as 1h30m, 1.5h or 500ms. */
  public static final String IS_DURATION =
      "self.matches('^([0-9]{1,5}([.][0-9]{1,5})?(ms|s|m|h))+$')";

  private CelRules() {}
}
