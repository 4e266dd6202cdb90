package io.kserf.cli.doctor;

import static io.kserf.cli.doctor.Finding.fail;
import static io.kserf.cli.doctor.Finding.ok;
import static io.kserf.cli.doctor.Finding.warn;

import io.kserf.daemon.agent.JsonFile;
import io.kserf.daemon.config.AgentConfig;
import io.kserf.daemon.config.ConfigException;
import io.kserf.serf.SerfException;
import io.kserf.serf.keys.KeyText;
import io.kserf.swim.Keyring;
import io.kserf.swim.Log.Level;
import io.kserf.swim.SwimException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Checks the files that an agent reads at startup, and returns their contents for later checks. */
record FileChecks(Consumer<Finding> report) {
  private static final String CONFIGURATION = "configuration";
  private static final String KEYRING = "keyring file";

  /** Returns the configuration, or nothing if an agent would reject the files. */
  Optional<AgentConfig> config(List<String> files, Map<String, String> environment) {
    try {
      List<String> flags = files.stream().map(file -> "-config-file=" + file).toList();
      AgentConfig config = AgentConfig.read(flags, environment);
      report.accept(ok(CONFIGURATION, String.join(", ", files)));
      config.notes().stream()
          .filter(note -> note.level() == Level.WARN)
          .map(
              note ->
                  warn(CONFIGURATION, note.text(), "the agent logs this warning and still starts"))
          .forEach(report);
      return Optional.of(config);
    } catch (ConfigException e) {
      String remedy =
          "the agent would not start; kserf agent -help lists the settings (write _ for -)";
      report.accept(fail(CONFIGURATION, String.valueOf(e.getMessage()), remedy));
      return Optional.empty();
    }
  }

  /** Returns the keyring, which is disabled if the file is unreadable or has an invalid key. */
  Keyring keyring(Path file) {
    Keyring keyring = Keyring.disabled();
    int number = 1;
    try {
      for (String text : JsonFile.readList(file)) {
        keyring.add(KeyText.decode(text));
        number++;
      }
      report.accept(assess(file, keyring));
      return keyring;
    } catch (IOException e) {
      String remedy =
          "the file must be a JSON list of keys from kserf keygen, primary key first: [\"KEY\"]";
      report.accept(fail(KEYRING, JsonFile.explain(file, e), remedy));
    } catch (SerfException | SwimException e) {
      String found = "%s: key %d: %s".formatted(file, number, e.getMessage());
      report.accept(fail(KEYRING, found, "each key must be 16, 24 or 32 bytes in base64"));
    }
    return Keyring.disabled();
  }

  private static Finding assess(Path file, Keyring keyring) {
    if (!keyring.isEnabled()) {
      return fail(KEYRING, file + " has no keys", "add a key from kserf keygen");
    }
    String found = "%s: keys %s, the first is primary".formatted(file, keyring);
    return isPrivate(file)
        ? ok(KEYRING, found)
        : warn(KEYRING, found + "; other users can read or change the file", "chmod 600 " + file);
  }

  private static boolean isPrivate(Path file) {
    try {
      var allowed = PosixFilePermissions.fromString("rwx--x--x");
      return allowed.containsAll(Files.getPosixFilePermissions(file));
    } catch (IOException | UnsupportedOperationException e) {
      return true; // This file system has no POSIX permissions.
    }
  }
}
