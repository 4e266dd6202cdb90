package io.kserf.operator;

import io.kserf.binaries.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * The metrics in docs/metrics.md and those of a running operator: names with the names of their
 * labels.
 */
final class MetricsGuide {
  private static final Path PAGE = Repository.path("docs/metrics.md");
  private static final Pattern ROW = Pattern.compile("^\\| `(serf_operator_[^`]+)` \\|.*");
  private static final Pattern LABEL = Pattern.compile("([a-z_]+)=\"");

  private MetricsGuide() {}

  static Set<String> described() throws IOException {
    var names = new TreeSet<String>();
    for (var line : Files.readAllLines(PAGE)) {
      var row = ROW.matcher(line);
      if (row.matches()) {
        names.add(row.group(1));
      }
    }
    return names;
  }

  static Set<String> servedBy(PackagedOperator operator) {
    var names = new TreeSet<String>();
    for (var line : operator.get("/q/metrics").body().lines().toList()) {
      if (line.startsWith("serf_operator_") && !line.contains("_bucket{")) {
        names.add(name(line));
      }
    }
    return names;
  }

  private static String name(String sample) {
    var family = sample.replaceFirst("[{ ].*", "").replaceFirst("_(count|sum|max)$", "");
    var labels = new TreeSet<String>();
    if (sample.contains("{")) {
      var label = LABEL.matcher(sample.substring(0, sample.lastIndexOf('}')));
      while (label.find()) {
        labels.add(label.group(1));
      }
    }
    return labels.isEmpty() ? family : "%s{%s}".formatted(family, String.join(",", labels));
  }
}
