package io.kserf.charts;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Builds a table from the comments in values.yaml. The comment directly above a value describes
 * that value.
 */
final class ValuesTable {
  private static final Pattern KEY = Pattern.compile("( *)([A-Za-z_]+):.*");

  /**
   * @param path the value's name for {@code --set}
   */
  record Row(String path, String preset, String description) {}

  private ValuesTable() {}

  static List<Row> rows(String valuesYaml) {
    var values = parse(valuesYaml);
    var rows = new ArrayList<Row>();
    var parents = new ArrayDeque<String>();
    var comment = new ArrayList<String>();
    for (var line : valuesYaml.lines().toList()) {
      var key = KEY.matcher(line);
      if (line.strip().startsWith("#")) {
        comment.add(line.strip().substring(1).strip());
        continue;
      }
      if (key.matches()) {
        while (parents.size() > key.group(1).length() / 2) {
          parents.removeLast();
        }
        parents.addLast(key.group(2));
        if (!comment.isEmpty()) {
          var preset = values.at("/" + String.join("/", parents)).toString();
          rows.add(new Row(String.join(".", parents), preset, String.join(" ", comment)));
        }
      }
      comment.clear();
    }
    return rows;
  }

  static String markdown(String valuesYaml) {
    var table = new StringBuilder("| value | default | |\n|---|---|---|\n");
    for (var row : rows(valuesYaml)) {
      table.append("| `%s` | `%s` | %s |\n".formatted(row.path(), row.preset(), row.description()));
    }
    return table.toString();
  }

  static JsonNode parse(String yaml) {
    try {
      return new ObjectMapper(new YAMLFactory()).readTree(yaml);
    } catch (JsonProcessingException e) {
      throw new AssertionError("not YAML", e);
    }
  }
}
