package io.kserf.interop;

import static java.util.stream.Collectors.toMap;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A member of a cluster, HashiCorp's or ours. It keeps the user events that it receives, and
 * answers the query {@code whoami} with its name.
 */
interface Peer extends AutoCloseable {
  String QUERY = "whoami";

  String name();

  /** The gossip address, as {@code ip:port}. */
  String address();

  List<Seen> members();

  /** Joins through another member. On a busy machine that may take several tries. */
  void join(Peer other);

  /** Sets one tag and leaves the others as they are. */
  void setTag(String key, String value);

  void userEvent(String name, String payload);

  /** The user events received so far, {@code NAME PAYLOAD}, in order. */
  List<String> userEvents();

  /**
   * Sends the query {@link #QUERY} to all members, and returns the answers by member.
   *
   * @param time how long to wait for answers, even if all have arrived
   */
  Map<String, String> ask(Duration time);

  /** Leaves the cluster gracefully, and stops. */
  void leave();

  /** Stops without leaving the cluster. */
  void kill();

  /** Restarts with the original configuration, without joining. */
  void restart();

  /** The member's log since its first start. */
  List<String> log();

  /** The status of each member that it lists, by name. */
  default Map<String, String> statuses() {
    return members().stream().collect(toMap(Seen::name, Seen::status));
  }

  default Optional<Seen> sees(Peer other) {
    return members().stream().filter(member -> member.name().equals(other.name())).findFirst();
  }

  /** Stops the member if it is still running, and cleans up. */
  @Override
  void close();
}
