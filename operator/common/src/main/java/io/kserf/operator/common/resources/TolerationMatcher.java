package io.kserf.operator.common.resources;

import io.kserf.api.v1alpha1.common.Toleration;
import java.util.Collection;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Whether pods tolerate a taint. Pure. */
public final class TolerationMatcher {
  private TolerationMatcher() {}

  /**
   * @param value the value of the taint; null if it has none
   */
  public static boolean tolerates(
      Collection<Toleration> tolerations, String key, @Nullable String value, String effect) {
    return "PreferNoSchedule".equals(effect)
        || tolerations.stream().anyMatch(toleration -> tolerates(toleration, key, value, effect));
  }

  private static boolean tolerates(
      Toleration toleration, String key, @Nullable String value, String effect) {
    var wanted = Objects.requireNonNullElse(toleration.key(), "");
    boolean sameKey = wanted.isEmpty() || wanted.equals(key);
    boolean sameEffect = toleration.effect() == null || toleration.effect().text().equals(effect);
    boolean sameValue =
        toleration.operator() == Toleration.Operator.EXISTS
            || Objects.requireNonNullElse(toleration.value(), "")
                .equals(Objects.requireNonNullElse(value, ""));
    return sameKey && sameEffect && sameValue;
  }
}
