package io.kserf.operator.common.util;

import java.util.Arrays;
import java.util.Locale;
import java.util.stream.Collectors;

/** The names of constants in the API. */
public final class Enums {
  private Enums() {}

  /** The name of a constant as Kubernetes writes it: {@code NODE_DOWN} is NodeDown. */
  public static String nameOf(Enum<?> constant) {
    return Arrays.stream(constant.name().split("_"))
        .map(part -> part.charAt(0) + part.substring(1).toLowerCase(Locale.ROOT))
        .collect(Collectors.joining());
  }
}
