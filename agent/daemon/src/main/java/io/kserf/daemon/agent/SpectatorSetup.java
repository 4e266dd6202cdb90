package io.kserf.daemon.agent;

import io.kserf.serf.SerfException;
import io.kserf.spectator.SpectatorConfig;
import io.kserf.swim.Log;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Creates a spectator's configuration from flags. */
public final class SpectatorSetup {
  private SpectatorSetup() {}

  /**
   * Empty strings mean that the key, the keyring file or the label is not set.
   *
   * @throws SerfException if a key or the keyring file is invalid
   */
  public static SpectatorConfig config(
      List<String> seeds, String encryptKey, String keyringFile, String label, Log log) {
    if (!encryptKey.isEmpty() && !keyringFile.isEmpty()) {
      throw new SerfException("Encryption key not allowed while using a keyring");
    }
    var config = SpectatorConfig.of(seeds).withLabel(label).withLog(log);
    if (!keyringFile.isEmpty()) {
      return config.withKeys(keys(Path.of(keyringFile)));
    }
    return encryptKey.isEmpty() ? config : config.withKeys(List.of(encryptKey));
  }

  private static List<String> keys(Path file) {
    try {
      return JsonFile.readList(file);
    } catch (IOException e) {
      throw new SerfException(JsonFile.explain("keyring", file, e), e);
    }
  }
}
