package io.kserf.serf;

import io.kserf.serf.wire.KeyRequest;
import io.kserf.serf.wire.KeyResponse;
import io.kserf.serf.wire.SerfMessage;
import io.kserf.swim.Keyring;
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
 * Changes this member's keyring as key queries request, and responds with Serf's messages.
 *
 * <p>The shell saves the new keys before they take effect, and the response is sent after that. A
 * change that cannot be saved is refused and has no effect. Changes are made one at a time, in
 * their order.
 */
final class KeyQueryHandler {
  /** A lower bound of the bytes that a key takes in a response. */
  private static final int MIN_ENCODED_KEY_BYTES = 25;

  /** The most waiting changes. The limit is reached only if the disk hangs. */
  static final int MAX_WAITING = 64;

  private final SerfContext context;
  private final int responseSizeLimit;
  private final Keyring keyring;
  private final SerfListener listener;

  /**
   * One log for each operation that can fail. Rate-limited, because any member can send such
   * queries.
   */
  private final Map<String, RateLimitedLog> failures = new HashMap<>();

  private final Queue<Change> waiting = new ArrayDeque<>();
  private boolean isSaving;

  private record Change(Consumer<Keyring> edit, CompletionHandler<Void> done) {}

  KeyQueryHandler(
      SerfContext context, SerfEngineConfig settings, Keyring keyring, SerfListener listener) {
    this.context = context;
    this.responseSizeLimit = settings.queryResponseSizeLimit();
    this.keyring = keyring;
    this.listener = listener;
  }

  void install(IncomingQuery query, Consumer<KeyResponse> respond) {
    change("install-key", "install key", query.payload(), Keyring::add, respond);
  }

  void use(IncomingQuery query, Consumer<KeyResponse> respond) {
    change("use-key", "change primary key", query.payload(), Keyring::use, respond);
  }

  void remove(IncomingQuery query, Consumer<KeyResponse> respond) {
    change("remove-key", "remove key", query.payload(), Keyring::remove, respond);
  }

  /**
   * Replaces the keys and cleartext settings of this member only, see {@link
   * SerfInstance#setEncryption}.
   */
  void setEncryption(
      List<byte[]> keys, boolean acceptClear, boolean sendClear, CompletionHandler<Void> done) {
    submit(new Change(ring -> ring.replaceWith(keys, acceptClear, sendClear), done));
  }

  private void change(
      String query,
      String operation,
      byte[] request,
      BiConsumer<Keyring, byte[]> edit,
      Consumer<KeyResponse> respond) {
    byte[] key;
    try {
      key = keyOf(request);
    } catch (MalformedMessageException e) {
      context
          .inputErrors()
          .malformed(
              e.causing(
                  request.length == 0
                      ? "Invalid key request payload"
                      : "Failed to decode key request"));
      respond.accept(refusal(""));
      return;
    }
    if (!keyring.isEnabled()) {
      String why = "No keyring to modify (encryption not enabled)";
      logFailure(operation, "serf: " + why);
      respond.accept(refusal(why));
      return;
    }
    context.info(() -> "serf: Received " + query + " query");
    submit(
        new Change(
            ring -> edit.accept(ring, key),
            new CompletionHandler<>() {
              @Override
              public void succeeded(Void none) {
                respond.accept(new KeyResponse(true, "", null, ""));
              }

              @Override
              public void failed(SwimException cause) {
                String why = String.valueOf(cause.getMessage());
                logFailure(operation, "serf: Failed to " + operation + ": " + why);
                respond.accept(refusal(why));
              }
            }));
  }

  private void logFailure(String operation, String line) {
    failures.computeIfAbsent(operation, _ -> context.rateLimitedErrors()).log(() -> line);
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
        new CompletionHandler<>() {
          @Override
          public void succeeded(Void none) {
            isSaving = false;
            apply(changed);
            CompletionHandler.succeed(change.done);
            processNext();
          }

          @Override
          public void failed(SwimException cause) {
            isSaving = false;
            change.done.failed(cause);
            processNext();
          }
        });
  }

  private void apply(Keyring changed) {
    String before = describe(keyring);
    keyring.replaceWith(changed);
    String after = describe(keyring);
    if (!after.equals(before)) {
      context.info(() -> "serf: Encryption: " + after);
    }
  }

  /** For the log: keys appear as fingerprints. */
  private static String describe(Keyring keyring) {
    if (!keyring.isEnabled()) {
      return "off";
    }
    var clear =
        keyring.encrypts()
            ? keyring.acceptsClear() ? ", clear messages are accepted" : ""
            : ", messages are sent and accepted in clear";
    return "keys " + keyring + clear;
  }

  private static byte[] keyOf(byte[] request) {
    return switch (SerfMessage.decode(request)) {
      case KeyRequest(var key) when key != null -> key;
      default -> throw new MalformedMessageException("a key query carries no key");
    };
  }

  private static KeyResponse refusal(String why) {
    return new KeyResponse(false, why, null, "");
  }

  /** The response to {@code query}, with as many keys as fit, the primary first. */
  KeyResponse list(IncomingQuery query) {
    context.info(() -> "serf: Received list-keys query");
    if (!keyring.isEnabled()) {
      String why = "Keyring is empty (encryption not enabled)";
      logFailure("list keys", "serf: " + why);
      return refusal(why);
    }
    var encoder = Base64.getEncoder();
    List<String> keys = keyring.keys().stream().map(encoder::encodeToString).toList();
    var whole = new KeyResponse(true, "", keys, keys.getFirst());
    return query.fits(whole.encode()) ? whole : truncated(query, keys);
  }

  private KeyResponse truncated(IncomingQuery query, List<String> keys) {
    int count = Math.min(keys.size(), responseSizeLimit / MIN_ENCODED_KEY_BYTES);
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
