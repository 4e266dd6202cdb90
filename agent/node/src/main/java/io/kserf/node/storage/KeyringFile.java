package io.kserf.node.storage;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import io.kserf.serf.SerfException;
import io.kserf.serf.keys.KeyText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Serf's keyring file: a JSON list of base64 keys, primary key first, indented by two spaces,
 * without a trailing newline, and with mode 0600.
 */
public final class KeyringFile {
  private static final JsonFactory JSON = new JsonFactory();

  private static final int MAX_SAVE_SECONDS = 2;

  private final Path file;
  private volatile CompletableFuture<Void> lastSave = CompletableFuture.completedFuture(null);

  public KeyringFile(Path file) {
    this.file = file;
  }

  /** Returns at least one key. */
  public List<byte[]> read() {
    var keys = new ArrayList<byte[]>();
    try (JsonParser json = JSON.createParser(Files.readAllBytes(file))) {
      if (json.nextToken() != JsonToken.START_ARRAY) {
        throw notAList();
      }
      while (json.nextToken() != JsonToken.END_ARRAY) {
        if (json.currentToken() != JsonToken.VALUE_STRING) {
          throw notAList();
        }
        keys.add(decode(keys.size(), json.getText()));
      }
    } catch (NoSuchFileException e) {
      throw new SerfException(
          "keyring file %s does not exist (create it with [\"KEY\"], KEY as from keygen)"
              .formatted(file),
          e);
    } catch (JsonProcessingException e) {
      throw new SerfException(
          "keyring file %s is not JSON: line %d, column %d (expected [\"KEY\", …], primary first)"
              .formatted(file, e.getLocation().getLineNr(), e.getLocation().getColumnNr()));
    } catch (IOException e) {
      throw new SerfException("keyring file %s cannot be read: %s".formatted(file, e), e);
    }
    if (keys.isEmpty()) {
      throw new SerfException("Keyring file contains no keys");
    }
    return keys;
  }

  private byte[] decode(int index, String text) {
    try {
      return KeyText.decode(text);
    } catch (SerfException e) {
      throw new SerfException(
          "keyring file %s, key %d: %s".formatted(file, index + 1, e.getMessage()), e);
    }
  }

  private SerfException notAList() {
    return new SerfException(
        "keyring file %s is not a list of keys (expected [\"KEY\", …], primary first)"
            .formatted(file));
  }

  /**
   * Writes the keys {@linkplain AtomicFile#write atomically}, on a separate thread because the disk
   * may be slow. Calls must not overlap.
   *
   * @return a future that completes when the file is written. If it fails with a {@link
   *     SerfException}, the file is unchanged
   */
  public CompletableFuture<Void> save(List<byte[]> keys) {
    CompletableFuture<Void> saved =
        CompletableFuture.runAsync(() -> write(keys), Thread::startVirtualThread);
    lastSave = saved;
    return saved;
  }

  /**
   * Returns a future that completes when the last save has finished, or after two seconds, because
   * a hanging disk must not prevent the member from stopping.
   */
  public CompletableFuture<Boolean> lastSaveEnded() {
    return lastSave
        .copy()
        .orTimeout(MAX_SAVE_SECONDS, TimeUnit.SECONDS)
        .handle((none, failure) -> failure == null);
  }

  private void write(List<byte[]> keys) {
    String json =
        keys.stream()
            .map(Base64.getEncoder()::encodeToString)
            .collect(Collectors.joining("\",\n  \"", "[\n  \"", "\"\n]"));
    try {
      AtomicFile.write(file.toRealPath(), json); // Fails if there is no such file.
    } catch (IOException e) {
      throw new SerfException(
          "Failed to write keyring file: %s: %s (the keys stay as they were)"
              .formatted(file, FileErrorText.text(e)),
          e);
    }
  }
}
