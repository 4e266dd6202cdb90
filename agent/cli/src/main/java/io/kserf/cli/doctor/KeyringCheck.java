package io.kserf.cli.doctor;

import static io.kserf.cli.doctor.Finding.fail;
import static io.kserf.cli.doctor.Finding.ok;
import static io.kserf.cli.doctor.Finding.warn;

import io.kserf.daemon.agent.JsonFile;
import io.kserf.serf.SerfException;
import io.kserf.serf.keys.KeyText;
import io.kserf.swim.Keyring;
import io.kserf.swim.SwimException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.List;
import java.util.Set;

/**
 * Checks whether a keyring file is readable, contains keys, and is accessible to its owner only.
 */
final class KeyringCheck implements Check {
  private static final String CHECK = "keyring file";
  private static final Set<PosixFilePermission> ACCESS_FOR_OTHERS =
      Set.of(
          PosixFilePermission.GROUP_READ,
          PosixFilePermission.GROUP_WRITE,
          PosixFilePermission.OTHERS_READ,
          PosixFilePermission.OTHERS_WRITE);

  private final Path file;
  private Keyring keyring = Keyring.disabled();

  KeyringCheck(Path file) {
    this.file = file;
  }

  @Override
  public String subject() {
    return "the keyring file";
  }

  @Override
  public List<Finding> run() {
    try {
      keyring = keyring(JsonFile.readList(file));
    } catch (IOException e) {
      return List.of(
          fail(
              CHECK,
              JsonFile.explain(file, e),
              "it is a JSON list of keys, the primary first: [\"KEY\"], KEY as from kserf keygen"));
    } catch (SerfException | SwimException e) {
      return List.of(
          fail(CHECK, file + ": " + e.getMessage(), "each key is base64 of 16, 24 or 32 bytes"));
    }
    if (!keyring.isEnabled()) {
      return List.of(fail(CHECK, file + " has no keys", "add one: kserf keygen makes a key"));
    }
    String found = "%s: keys %s, the first is primary".formatted(file, keyring);
    return List.of(
        isPrivate()
            ? ok(CHECK, found)
            : warn(CHECK, found + "; others may read or change it", "chmod 600 " + file));
  }

  private static Keyring keyring(List<String> texts) {
    var keyring = Keyring.disabled();
    for (int i = 0; i < texts.size(); i++) {
      try {
        keyring.add(KeyText.decode(texts.get(i)));
      } catch (SerfException | SwimException e) {
        throw new SerfException("key %d: %s".formatted(i + 1, e.getMessage()), e);
      }
    }
    return keyring;
  }

  private boolean isPrivate() {
    try {
      return Files.getPosixFilePermissions(file).stream().noneMatch(ACCESS_FOR_OTHERS::contains);
    } catch (IOException | UnsupportedOperationException e) {
      return true; // No such permissions here.
    }
  }

  /** After {@link #run}; disabled if the file has no valid keys. */
  Keyring keyring() {
    return keyring;
  }
}
