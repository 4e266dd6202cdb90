package io.kserf.daemon.http;

import io.kserf.binaries.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Parses docs/reference/metrics.md and an agent's metrics into the same form. */
public final class MetricsPage {
  private static final Path FILE = Repository.path("docs/reference/metrics.md");
  private static final Pattern ROW =
      Pattern.compile("\\| `(serf_agent_[^`]+)` \\| (\\w+) \\| (.*) \\| (.*) \\|");
  private static final Pattern COMMENT = Pattern.compile("# (HELP|TYPE) (serf_agent_\\S+) (.*)");
  private static final Pattern SAMPLE = Pattern.compile("(serf_agent_\\w+)\\{(.*)} .*");
  private static final Pattern LABEL = Pattern.compile("(\\w+)=\"[^\"]*\"");

  private MetricsPage() {}

  /**
   * A metric.
   *
   * @param name with its labels in braces, if it has some
   * @param engine its name in Serf, or in the engine if Serf has none; several if each value of the
   *     label has its own
   */
  public record Row(String name, String kind, List<String> engine, String help) {
    /** The part of the row that a running agent serves. */
    public String served() {
      return name + " " + kind + ": " + help;
    }
  }

  public static List<Row> rows() throws IOException {
    return Files.readAllLines(FILE).stream()
        .map(ROW::matcher)
        .filter(Matcher::matches)
        .map(row -> new Row(row.group(1), row.group(2), names(row.group(3)), row.group(4)))
        .toList();
  }

  private static List<String> names(String cell) {
    return Arrays.stream(cell.split(", "))
        .filter(name -> !name.isEmpty())
        .map(name -> name.replace("`", ""))
        .toList();
  }

  /** The metrics in a text in Prometheus' format, as {@link Row#served()}, without the maxima. */
  public static List<String> served(String text) {
    var help = new TreeMap<String, String>();
    var kind = new TreeMap<String, String>();
    var labels = new TreeMap<String, TreeSet<String>>();
    for (String line : text.lines().toList()) {
      Matcher comment = COMMENT.matcher(line);
      Matcher sample = SAMPLE.matcher(line);
      if (comment.matches()) {
        (comment.group(1).equals("HELP") ? help : kind).put(comment.group(2), comment.group(3));
      } else if (sample.matches()) {
        LABEL
            .matcher(sample.group(2))
            .results()
            .map(label -> label.group(1))
            .filter(label -> !label.equals("le"))
            .forEach(
                label -> labels.computeIfAbsent(sample.group(1), n -> new TreeSet<>()).add(label));
      }
    }
    return kind.keySet().stream()
        .filter(family -> !isMaximum(family, kind))
        .map(
            family -> {
              // OpenMetrics leaves the suffix of a counter's samples out of its family's name.
              boolean bare = "counter".equals(kind.get(family)) && !family.endsWith("_total");
              String name = bare ? family + "_total" : family;
              String in =
                  labels.containsKey(name)
                      ? labels.get(name).stream().collect(Collectors.joining(",", "{", "}"))
                      : "";
              return name + in + " " + kind.get(family) + ": " + help.getOrDefault(family, "");
            })
        .toList();
  }

  private static boolean isMaximum(String name, Map<String, String> kinds) {
    return name.endsWith("_max") && kinds.containsKey(name.replaceFirst("_max$", ""));
  }
}
