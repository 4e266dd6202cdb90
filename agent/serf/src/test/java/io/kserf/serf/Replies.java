package io.kserf.serf;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kserf.serf.query.QueryListener;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Records the acks and responses to a query: {@code ack NAME}, {@code NAME: TEXT}, and {@code
 * done}.
 */
public final class Replies implements QueryListener {
  private final List<String> received = new ArrayList<>();

  /** Sends the query {@code load} from {@code node}. */
  public void sendQuery(SerfTestCluster.Node node, QueryParams params) {
    node.serf.query("load", "now".getBytes(UTF_8), params, this);
  }

  /** Sends a query to all members, with acks and the default timeout. */
  public static QueryParams acknowledged(int relayFactor) {
    return new QueryParams(List.of(), Map.of(), true, relayFactor, Duration.ZERO);
  }

  @Override
  public void onAck(String from) {
    received.add("ack " + from);
  }

  @Override
  public void onResponse(String from, byte[] payload) {
    received.add(from + ": " + new String(payload, UTF_8));
  }

  @Override
  public void onDone() {
    received.add("done");
  }

  public List<String> received() {
    return received;
  }
}
