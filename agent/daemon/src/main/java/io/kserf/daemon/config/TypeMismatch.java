package io.kserf.daemon.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Describes JSON values of the wrong type as Serf 0.11.0 does. The messages never show the value.
 */
final class TypeMismatch {
  private TypeMismatch() {}

  static String notAMap(String path, @Nullable Object value) {
    return "'%s' expected a map or struct, got \"%s\"".formatted(path, goKind(value));
  }

  /** Returns one message for each invalid part of the value. */
  static List<String> explain(Setting<?> setting, Object value) {
    String path = setting.key();
    String wanted = setting.type().goName();
    if (wanted.equals("slice")) {
      return value instanceof List<?> list
          ? elements(setting, list)
          : List.of(
              "'%s' source data must be an array or slice, got %s".formatted(path, goKind(value)));
    }
    if (value instanceof Map<?, ?> map && setting.type() == SettingType.TAGS) {
      var errors = new ArrayList<String>();
      map.forEach((key, tag) -> addUnlessText(errors, path + "[" + key + "]", tag));
      return errors;
    }
    return List.of(mismatch(path, wanted, value));
  }

  private static List<String> elements(Setting<?> setting, List<?> list) {
    var errors = new ArrayList<String>();
    for (int i = 0; i < list.size(); i++) {
      String path = setting.key() + "[" + i + "]";
      Object element = list.get(i);
      if (setting != Setting.HANDLERS) {
        addUnlessText(errors, path, element);
      } else if (!(element instanceof Map<?, ?>)) {
        errors.add(notAMap(path, element));
      }
    }
    return errors;
  }

  private static void addUnlessText(List<String> errors, String path, @Nullable Object value) {
    if (value != null && !(value instanceof String)) {
      errors.add(mismatch(path, "string", value));
    }
  }

  private static String mismatch(String path, String wanted, Object value) {
    return "'%s' expected type '%s', got unconvertible type '%s'"
        .formatted(path, wanted, goType(value));
  }

  private static String goType(Object json) {
    return switch (json) {
      case Map<?, ?> _ -> "map[string]interface {}";
      case List<?> _ -> "[]interface {}";
      default -> goKind(json);
    };
  }

  private static String goKind(@Nullable Object json) {
    return switch (json) {
      case null -> "null";
      case String _ -> "string";
      case Boolean _ -> "bool";
      case Number _ -> "float64";
      case Map<?, ?> _ -> "map";
      default -> "slice";
    };
  }
}
