package io.kserf.cli.doctor;

import io.kserf.cli.command.CommandConsole;
import io.kserf.cli.doctor.Finding.Verdict;
import io.kserf.cli.json.GoJson;
import io.kserf.cli.terminal.Terminal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Prints the findings of {@code kserf doctor}: each one as a line right away, or all as JSON at the
 * end.
 */
final class DoctorReport {
  private final CommandConsole console;
  private final boolean asJson;
  private final List<Finding> findings = new ArrayList<>();

  DoctorReport(CommandConsole console, boolean asJson) {
    this.console = console;
    this.asJson = asJson;
  }

  /** Runs a check and adds its findings. */
  void check(String subject, Supplier<List<Finding>> check) {
    withProgress(subject, check).forEach(this::add);
  }

  /** Runs a step, and shows the user what it is checking if it takes more than two seconds. */
  <T> T withProgress(String subject, Supplier<T> step) {
    return console.withNotice("(still checking " + Terminal.clean(subject) + ")", step);
  }

  void add(Finding finding) {
    findings.add(finding);
    print("%-4s  %s: %s".formatted(finding.verdict().text(), finding.check(), finding.found()));
    if (!finding.remedy().isEmpty()) {
      print("      -> " + finding.remedy());
    }
  }

  /** Prints the summary and returns the exit code. */
  int finish() {
    print(
        "%d ok, %d warn, %d FAIL"
            .formatted(count(Verdict.OK), count(Verdict.WARN), count(Verdict.FAIL)));
    if (asJson) {
      Map<String, Object> json = new LinkedHashMap<>();
      json.put("checks", findings.stream().map(DoctorReport::json).toList());
      for (Verdict verdict : Verdict.values()) {
        json.put(text(verdict), count(verdict));
      }
      console.out().println(GoJson.of(json));
    }
    return findings.stream().anyMatch(Finding::isFailure) ? 1 : 0;
  }

  private void print(String line) {
    if (!asJson) {
      console.out().println(Terminal.clean(line));
    }
  }

  private long count(Verdict verdict) {
    return findings.stream().filter(finding -> finding.verdict() == verdict).count();
  }

  private static Map<String, Object> json(Finding finding) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("check", finding.check());
    json.put("verdict", text(finding.verdict()));
    json.put("found", finding.found());
    json.put("remedy", finding.remedy());
    return json;
  }

  private static String text(Verdict verdict) {
    return verdict.text().toLowerCase(Locale.ROOT);
  }
}
