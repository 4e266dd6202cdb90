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

/** Prints the findings of {@link Doctor}: each as a line at once, or all as JSON at the end. */
final class DoctorReport {
  private static final String REMEDY = "      -> ";

  private final CommandConsole console;
  private final boolean asJson;
  private final List<Finding> findings = new ArrayList<>();

  DoctorReport(CommandConsole console, boolean asJson) {
    this.console = console;
    this.asJson = asJson;
  }

  /** Returns the exit code. */
  int run(DoctorOptions options) {
    new Doctor(options, this::add, this::progress).examine();
    printSummary();
    return findings.stream().anyMatch(Finding::isFailure) ? 1 : 0;
  }

  private void add(Finding finding) {
    findings.add(finding);
    if (asJson) {
      return;
    }
    console
        .out()
        .println(
            "%-4s  %s: %s"
                .formatted(
                    finding.verdict().text(),
                    Terminal.clean(finding.check()),
                    Terminal.clean(finding.found())));
    if (!finding.remedy().isEmpty()) {
      console.out().println(REMEDY + Terminal.clean(finding.remedy()));
    }
  }

  private void progress(String what) {
    console.err().println("(still looking at " + Terminal.clean(what) + ")");
  }

  private void printSummary() {
    if (!asJson) {
      console
          .out()
          .println(
              "%d ok, %d warn, %d FAIL"
                  .formatted(count(Verdict.OK), count(Verdict.WARN), count(Verdict.FAIL)));
      return;
    }
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("checks", findings.stream().map(DoctorReport::json).toList());
    for (Verdict verdict : Verdict.values()) {
      json.put(text(verdict), count(verdict));
    }
    console.out().println(GoJson.of(json));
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
