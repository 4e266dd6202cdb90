package io.kserf.daemon.agent;

import io.kserf.daemon.config.AgentConfig;
import io.kserf.daemon.config.Setting;
import io.kserf.node.SerfConfig;
import io.kserf.serf.SerfException;
import io.kserf.serf.keys.KeyText;
import io.kserf.swim.Log;
import io.kserf.swim.Log.Level;
import io.kserf.swim.Pacing;
import io.kserf.swim.SwimConfig.Profile;
import io.kserf.swim.Telemetry;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Creates a member's configuration from the agent's configuration and the files that it names. */
final class MemberSetup {
  private final AgentConfig config;
  private final Log log;
  private final Optional<TagsFile> tagsFile;

  MemberSetup(AgentConfig config, Log log) {
    this.config = config;
    this.log = log;
    String file = config.get(Setting.TAGS_FILE);
    tagsFile = file.isEmpty() ? Optional.empty() : Optional.of(new TagsFile(Path.of(file)));
  }

  Optional<TagsFile> tagsFile() {
    return tagsFile;
  }

  /**
   * @throws AgentException if a file is missing or malformed, or settings conflict
   */
  SerfConfig memberConfig(Telemetry telemetry) {
    Map<String, String> tags = tags();
    List<byte[]> keyring = keyring();
    try {
      var member =
          SerfConfig.lan()
              .profile(Profile.valueOf(config.get(Setting.PROFILE).toUpperCase(Locale.ROOT)))
              .name(config.get(Setting.NODE_NAME))
              .bind(config.bind())
              .label(config.get(Setting.LABEL))
              .tags(tags)
              .protocol(config.get(Setting.PROTOCOL))
              .compression(config.compression())
              .coalesce(true)
              .broadcastTimeout(config.get(Setting.BROADCAST_TIMEOUT))
              .reconnectInterval(config.get(Setting.RECONNECT_INTERVAL))
              .reconnectTimeout(config.get(Setting.RECONNECT_TIMEOUT))
              .tombstoneTimeout(config.get(Setting.TOMBSTONE_TIMEOUT))
              .userEventSizeLimit(config.get(Setting.USER_EVENT_SIZE_LIMIT))
              .querySizeLimit(config.get(Setting.QUERY_SIZE_LIMIT))
              .queryResponseSizeLimit(config.get(Setting.QUERY_RESPONSE_SIZE_LIMIT))
              .nameConflictResolution(!config.get(Setting.DISABLE_NAME_RESOLUTION))
              .rejoinForever(!config.get(Setting.DISABLE_REJOIN_FOREVER))
              .rejoinAfterLeave(config.get(Setting.REJOIN_AFTER_LEAVE))
              .encryptKey(config.get(Setting.ENCRYPT_KEY))
              .clear(
                  config.get(Setting.ENCRYPT_ACCEPT_CLEAR), config.get(Setting.ENCRYPT_SEND_CLEAR))
              .allowedNetworks(config.get(Setting.CIDRS_ALLOWED))
              .strictSources(config.get(Setting.STRICT_SOURCES))
              .pacing(pacing())
              .extendedFailureDetection(!config.get(Setting.SERF_PACING))
              .log(log)
              .telemetry(telemetry);
      if (!config.get(Setting.ADVERTISE).isEmpty()) {
        member = member.advertise(config.get(Setting.ADVERTISE));
      }
      if (config.get(Setting.PACKET_SIZE) != 0) {
        member = member.packetSize(config.get(Setting.PACKET_SIZE));
      }
      if (!config.get(Setting.FAILURE_TIMEOUT).isZero()) {
        member = member.failureTimeout(config.get(Setting.FAILURE_TIMEOUT));
      }
      if (!config.get(Setting.SNAPSHOT_PATH).isEmpty()) {
        member = member.snapshot(Path.of(config.get(Setting.SNAPSHOT_PATH)));
      }
      if (keyring.isEmpty()) {
        return member;
      }
      return config.get(Setting.KEYRING_FILE_READ_ONLY)
          ? member.keys(keyring)
          : member.keyringFile(Path.of(config.get(Setting.KEYRING_FILE)));
    } catch (SerfException e) {
      throw AgentException.start(String.valueOf(e.getMessage()));
    }
  }

  private Pacing pacing() {
    return config.get(Setting.SERF_PACING)
        ? Pacing.SERF
        : Pacing.eager(config.get(Setting.GOSSIP_EXTRA_BYTES));
  }

  private Map<String, String> tags() {
    if (tagsFile.isEmpty()) {
      return config.tags();
    }
    if (!config.tags().isEmpty()) {
      throw AgentException.setup("Tags config not allowed while using tag files");
    }
    Optional<Map<String, String>> saved = tagsFile.get().read();
    saved.ifPresent(
        tags -> logInfo("Restored %d tag(s) from %s", tags.size(), tagsFile.get().path()));
    return saved.orElse(Map.of());
  }

  /**
   * Returns the keys in the keyring file, if there is one. The library reads a writable file again;
   * reading it here produces Serf's error messages.
   */
  private List<byte[]> keyring() {
    String file = config.get(Setting.KEYRING_FILE);
    if (file.isEmpty()) {
      return List.of();
    }
    if (!config.get(Setting.ENCRYPT_KEY).isEmpty()) {
      throw AgentException.setup("Encryption key not allowed while using a keyring");
    }
    try {
      List<byte[]> keys = JsonFile.readList(Path.of(file)).stream().map(this::decodeKey).toList();
      if (keys.isEmpty() && config.get(Setting.KEYRING_FILE_READ_ONLY)) {
        // The owner of a read-only file may leave it empty. The agent never writes an empty file.
        logInfo("No keys in %s, gossip is not encrypted", file);
        return keys;
      }
      if (keys.isEmpty()) {
        throw AgentException.setup("Keyring file contains no keys");
      }
      logInfo("Restored keyring with %d keys from %s", keys.size(), file);
      return keys;
    } catch (IOException e) {
      throw AgentException.setup(JsonFile.explain("keyring", Path.of(file), e));
    }
  }

  private byte[] decodeKey(String key) {
    try {
      return KeyText.decode(key);
    } catch (SerfException e) {
      throw AgentException.setup(
          "Failed to decode key from keyring: %s (in %s)"
              .formatted(e.getMessage(), config.get(Setting.KEYRING_FILE)));
    }
  }

  private void logInfo(String format, Object... arguments) {
    log.log(Level.INFO, () -> "agent: " + format.formatted(arguments));
  }
}
