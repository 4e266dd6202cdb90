package io.kserf.daemon.config;

import io.kserf.daemon.flags.CompletionCandidates;
import io.kserf.daemon.flags.GoFlags;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The flags of {@code kserf agent}: the configuration files to read, and the settings that override
 * them.
 */
public final class AgentArguments {
  private final List<Path> files = new ArrayList<>();
  private Settings settings = Settings.NONE;

  private AgentArguments() {}

  /**
   * @throws GoFlags.BadFlagException for an unknown flag or an invalid value
   * @throws ConfigException for a tag without {@code =}, or a word that is not a flag
   */
  static AgentArguments parse(List<String> words) {
    var arguments = new AgentArguments();
    List<String> rest = arguments.defineFlags().parse(words);
    if (!rest.isEmpty()) {
      throw new ConfigException(
          "The agent accepts only flags, but got '%s' (a boolean flag's value needs '=', as in -replay=false)"
              .formatted(rest.getFirst()));
    }
    return arguments;
  }

  /** All flags, for shell completion. */
  public static GoFlags flags() {
    return new AgentArguments().defineFlags();
  }

  private GoFlags defineFlags() {
    var flags = new GoFlags();
    flags.value("config-file", CompletionCandidates.FILES, file -> files.add(Path.of(file)));
    flags.value(
        "config-dir", CompletionCandidates.DIRECTORIES, directory -> files.add(Path.of(directory)));
    for (Setting<?> setting : Setting.ALL) {
      if (!setting.flag().isEmpty()) {
        define(flags, setting);
      }
    }
    return flags;
  }

  private <T> void define(GoFlags flags, Setting<T> setting) {
    if (setting.type().goName().equals("bool")) {
      flags.toggle(setting.flag(), on -> set(setting, String.valueOf(on)));
    } else {
      flags.value(setting.flag(), setting.completionCandidates(), text -> set(setting, text));
    }
  }

  private <T> void set(Setting<T> setting, String text) {
    settings = settings.with(setting, setting.type().fromFlag().apply(text));
  }

  /** Files and directories in the order in which they were named. */
  List<Path> files() {
    return files;
  }

  Settings settings() {
    return settings;
  }
}
