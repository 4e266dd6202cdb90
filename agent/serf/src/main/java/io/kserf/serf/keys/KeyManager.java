package io.kserf.serf.keys;

import io.kserf.serf.KeyResult;
import io.kserf.serf.QueryParams;
import io.kserf.serf.SerfException;
import io.kserf.serf.query.Queries;
import io.kserf.serf.query.QueryListener;
import io.kserf.serf.wire.KeyRequest;
import io.kserf.serf.wire.KeyResponse;
import io.kserf.serf.wire.SerfMessage;
import io.kserf.swim.MalformedMessageException;
import io.kserf.swim.SwimException;
import io.kserf.swim.instance.Swim;
import io.kserf.swim.runtime.CompletionHandler;
import io.kserf.swim.runtime.PendingOperations;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Changes the keys of the whole cluster: sends an ordinary query and counts the responses. */
public final class KeyManager {
  public static final String INSTALL = Queries.PREFIX + "install-key";
  public static final String USE = Queries.PREFIX + "use-key";
  public static final String REMOVE = Queries.PREFIX + "remove-key";
  public static final String LIST = Queries.PREFIX + "list-keys";

  private final Swim swim;
  private final Queries queries;
  private final PendingOperations operations;

  public KeyManager(Swim swim, Queries queries, PendingOperations operations) {
    this.swim = swim;
    this.queries = queries;
    this.operations = operations;
  }

  /**
   * @param key the base64-encoded key; empty for {@link #LIST}
   */
  public void run(String query, String key, CompletionHandler<KeyResult> done) {
    CompletionHandler<KeyResult> operation = operations.register(done);
    try {
      byte[] request = new KeyRequest(KeyText.decode(key)).encode();
      queries.sendQuery(
          query, request, QueryParams.DEFAULT, new Tally(swim.livingCount(), operation));
    } catch (SerfException e) {
      operation.failed(new SwimException(String.valueOf(e.getMessage())));
    }
  }

  /** Counts responses until all members have responded or the deadline has passed. */
  private static final class Tally implements QueryListener {
    private final int nodes;
    private final CompletionHandler<KeyResult> done;
    private final Map<String, String> messages = new LinkedHashMap<>();
    private final Map<String, Integer> keys = new LinkedHashMap<>();
    private final Map<String, Integer> primaryKeys = new LinkedHashMap<>();
    private int responses;
    private int errors;

    Tally(int nodes, CompletionHandler<KeyResult> done) {
      this.nodes = nodes;
      this.done = done;
    }

    @Override
    public void onResponse(String from, byte[] payload) {
      responses++;
      try {
        if (SerfMessage.decode(payload) instanceof KeyResponse response) {
          add(from, response);
        } else {
          fail(from, "Invalid key query response type: " + Arrays.toString(payload));
        }
      } catch (MalformedMessageException e) {
        fail(from, "Failed to decode key query response: " + e.getMessage());
      }
      if (responses == nodes) {
        onDone();
      }
    }

    private void add(String from, KeyResponse response) {
      if (!response.result()) {
        fail(from, response.message());
        return;
      }
      if (!response.message().isEmpty()) {
        messages.put(from, response.message());
      }
      List<String> held = Objects.requireNonNullElse(response.keys(), List.of());
      held.forEach(key -> keys.merge(key, 1, Integer::sum));
      // Serf before 0.9 does not name the primary key, but lists it first.
      String primaryKey =
          response.primaryKey().isEmpty() && !held.isEmpty()
              ? held.getFirst()
              : response.primaryKey();
      if (!primaryKey.isEmpty()) {
        primaryKeys.merge(primaryKey, 1, Integer::sum);
      }
    }

    private void fail(String from, String why) {
      errors++;
      messages.put(from, why);
    }

    @Override
    public void onDone() {
      done.succeeded(
          new KeyResult(nodes, responses, errors, copy(messages), copy(keys), copy(primaryKeys)));
    }

    /** Late responses must not change a result that was already reported. */
    private static <V> Map<String, V> copy(Map<String, V> map) {
      return Collections.unmodifiableMap(new LinkedHashMap<>(map));
    }
  }
}
