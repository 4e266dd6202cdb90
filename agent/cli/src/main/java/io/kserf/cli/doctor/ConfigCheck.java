package io.kserf.cli.doctor;

import io.kserf.daemon.config.AgentConfig;
import io.kserf.daemon.config.ConfigException;
import io.kserf.daemon.config.Note;
import io.kserf.swim.Log.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Checks whether an agent would accept its configuration files. */
final class ConfigCheck implements Check {
  private static final String CHECK = "configuration";

  private final List<String> files;
  private final Map<String, String> environment;
  private Optional<AgentConfig> config = Optional.empty();

  ConfigCheck(List<String> files, Map<String, String> environment) {
    this.files = files;
    this.environment = environment;
  }

  @Override
  public String subject() {
    return "the configuration files";
  }

  @Override
  public List<Finding> run() {
    List<String> flags = files.stream().map(file -> "-config-file=" + file).toList();
    AgentConfig read;
    try {
      read = AgentConfig.read(flags, environment);
    } catch (ConfigException e) {
      return List.of(
          Finding.fail(
              CHECK,
              String.valueOf(e.getMessage()),
              "the agent would not start with it; keys are in kserf agent -help, with _ for -"));
    }
    config = Optional.of(read);
    var findings = new ArrayList<Finding>();
    findings.add(Finding.ok(CHECK, String.join(", ", files)));
    for (Note note : read.notes()) {
      if (note.level() == Level.WARN) {
        findings.add(
            Finding.warn(CHECK, note.text(), "the agent says so when it starts, and goes on"));
      }
    }
    return findings;
  }

  /** After {@link #run}; empty if the files are invalid. */
  Optional<AgentConfig> config() {
    return config;
  }
}
