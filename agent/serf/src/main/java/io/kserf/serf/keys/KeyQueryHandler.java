package io.kserf.serf.keys;

import io.kserf.serf.query.IncomingQuery;
import io.kserf.serf.query.Queries;
import io.kserf.serf.runtime.SerfContext;
import io.kserf.serf.runtime.SerfListener;
import io.kserf.serf.wire.KeyRequest;
import io.kserf.serf.wire.KeyResponse;
import io.kserf.serf.wire.SerfMessage;
import io.kserf.swim.Keyring;
import io.kserf.swim.Log;
import io.kserf.swim.MalformedMessageException;
import io.kserf.swim.SwimException;
import io.kserf.swim.runtime.CompletionHandler;
import io.kserf.swim.runtime.RateLimitedLog;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Applies key queries to this member's keyring, and responds with Serf's messages.
 *
 * <p>The shell saves the new keys before they take effect and before the response is sent. A change
 * that cannot be saved is refused and has no effect. Changes are applied one at a time, in order.
 */
public final class KeyQueryHandler {
  /** The minimum size of a key in a response. */
  private static final int MIN_ENCODED_KEY_BYTES = 25;

  /** The maximum number of queued changes, which is reached only if the disk hangs. */
  static final int MAX_WAITING = 64;

  private final SerfContext context;

  private final Keyring keyring;
  private final SerfListener listener;

  /** One log per operation. The logs are rate-limited, because any member can send key queries. */
  private final Map<String, RateLimitedLog> failures = new HashMap<>();

  private final Queue<Change> waiting = new ArrayDeque<>();
  private boolean isSaving;

  private record Change(Consumer<Keyring> edit, CompletionHandler<Void> done) {}

  public KeyQueryHandler(SerfContext context, Keyring keyring, SerfListener listener) {
    this.context = context;

    this.keyring = keyring;
    this.listener = listener;
  }

  /** Handles a key query. Returns false if the query is not about keys. */
  public boolean answer(IncomingQuery query) {
    switch (query.name()) {
      case KeyManager.INSTALL -> change(query, "install key", Keyring::add);
      case KeyManager.USE -> change(query, "change primary key", Keyring::use);
      case KeyManager.REMOVE -> change(query, "remove key", Keyring::remove);
      case KeyManager.LIST -> query.respondOrLog(list(query));
      default -> {
        return false;
      }
    }
    return true;
  }

  /** Replaces the keys and cleartext settings of this member only; see {@link Keyring}. */
  public void setEncryption(
      List<byte[]> keys, boolean acceptClear, boolean sendClear, CompletionHandler<Void> done) {
    submit(new Change(ring -> ring.replaceWith(keys, acceptClear, sendClear), done));
  }

  private void change(IncomingQuery query, String operation, BiConsumer<Keyring, byte[]> edit) {
    byte[] request = query.payload();
    byte[] key;
    try {
      key = keyOf(request);
    } catch (MalformedMessageException e) {
      context.malformed(
          e.causing(
              request.length == 0
                  ? "Invalid key request payload"
                  : "Failed to decode key request"));
      query.respondOrLog(new KeyResponse(false, "", null, ""));
      return;
    }
    if (!keyring.isEnabled()) {
      query.respondOrLog(refuse(operation, "", "No keyring to modify (encryption not enabled)"));
      return;
    }
    context.info(
        () -> "serf: Received " + query.name().substring(Queries.PREFIX.length()) + " query");
    String prefix = "Failed to " + operation + ": ";
    CompletionHandler<Void> respond =
        CompletionHandler.of(
            _ -> query.respondOrLog(new KeyResponse(true, "", null, "")),
            cause ->
                query.respondOrLog(refuse(operation, prefix, String.valueOf(cause.getMessage()))));
    submit(new Change(ring -> edit.accept(ring, key), respond));
  }

  /** Logs why an operation failed, and returns the response that reports the failure. */
  private KeyResponse refuse(String operation, String logPrefix, String reason) {
    failures
        .computeIfAbsent(operation, _ -> context.rateLimitedLog(Log.Level.ERR))
        .log(() -> "serf: " + logPrefix + reason);
    return new KeyResponse(false, reason, null, "");
  }

  private void submit(Change change) {
    if (waiting.size() >= MAX_WAITING) {
      change.done.failed(new SwimException("earlier key changes are still being saved"));
      return;
    }
    waiting.add(change);
    processNext();
  }

  private void processNext() {
    if (isSaving || waiting.isEmpty()) {
      return;
    }
    Change change = waiting.remove();
    Keyring changed = keyring.copy();
    try {
      change.edit.accept(changed);
    } catch (SwimException e) {
      change.done.failed(e);
      processNext();
      return;
    }
    isSaving = true;
    listener.saveKeys(
        changed.keys(),
        CompletionHandler.of(
            _ -> {
              isSaving = false;
              apply(changed);
              CompletionHandler.succeed(change.done);
              processNext();
            },
            cause -> {
              isSaving = false;
              change.done.failed(cause);
              processNext();
            }));
  }

  private void apply(Keyring changed) {
    String before = describe(keyring);
    keyring.replaceWith(changed);
    String after = describe(keyring);
    if (!after.equals(before)) {
      context.info(() -> "serf: Encryption: " + after);
    }
  }

  /** Describes the keyring for the log. Keys appear only as fingerprints. */
  private static String describe(Keyring keyring) {
    if (!keyring.isEnabled()) {
      return "off";
    }
    var clear =
        keyring.encrypts()
            ? keyring.acceptsClear() ? ", unencrypted messages are accepted" : ""
            : ", messages are sent and accepted unencrypted";
    return "keys " + keyring + clear;
  }

  private static byte[] keyOf(byte[] request) {
    return switch (SerfMessage.decode(request)) {
      case KeyRequest(var key) when key != null -> key;
      default -> throw new MalformedMessageException("a key query carries no key");
    };
  }

  /** Lists as many keys as fit into the response, starting with the primary key. */
  private KeyResponse list(IncomingQuery query) {
    context.info(() -> "serf: Received list-keys query");
    if (!keyring.isEnabled()) {
      return refuse("list keys", "", "Keyring is empty (encryption not enabled)");
    }
    var encoder = Base64.getEncoder();
    List<String> keys = keyring.keys().stream().map(encoder::encodeToString).toList();
    var whole = new KeyResponse(true, "", keys, keys.getFirst());
    return query.fits(whole.encode()) ? whole : truncated(query, keys);
  }

  private KeyResponse truncated(IncomingQuery query, List<String> keys) {
    int count =
        Math.min(keys.size(), context.settings().queryResponseSizeLimit() / MIN_ENCODED_KEY_BYTES);
    while (true) {
      var response =
          new KeyResponse(
              true,
              "truncated key list response, showing first %d of %d keys"
                  .formatted(count, keys.size()),
              keys.subList(0, count),
              keys.getFirst());
      if (count == 0 || query.fits(response.encode())) {
        return response;
      }
      count--;
    }
  }
}
