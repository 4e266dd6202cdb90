package io.kserf.serf;

import java.util.List;

/**
 * An event that Serf reports. A {@code switch} over it needs no default:
 *
 * <pre>{@code
 * switch (event) {
 *   case ClusterEvent.Members(var kind, var members) -> log(kind.text(), members);
 *   case ClusterEvent.User user when user.name().equals("deploy") -> deploy(user.payload());
 *   case ClusterEvent.User other -> {}
 *   case ClusterEvent.Query query when query.name().equals("load") -> query.respond(load());
 *   case ClusterEvent.Query other -> {}
 * }
 * }</pre>
 *
 * <p>Byte arrays are shared by all receivers of the event: do not modify them.
 */
public sealed interface ClusterEvent {

  /**
   * One or more members changed in the same way.
   *
   * @param members the members after the change, or before it if they were reaped. The list is
   *     never empty, and has exactly one element unless events are coalesced
   */
  record Members(Kind kind, List<SerfMember> members) implements ClusterEvent {
    /** Kinds of change, with the names that handlers and RPC use. */
    public enum Kind {
      /** A new member joined, or a member that had failed or left is alive again. */
      JOIN("member-join"),
      /** A member has left gracefully, or was marked as left by a force-leave. */
      LEAVE("member-leave"),
      /** A member stopped responding. Other members keep trying to reconnect to it. */
      FAILED("member-failed"),
      /** The tags, the address or the protocol of a member changed. */
      UPDATE("member-update"),
      /** A member that failed or left some time ago was removed from the member list. */
      REAP("member-reap"),
      /**
       * A member became {@linkplain SerfMember#isUnreachable() unreachable}. It still counts as
       * alive until it becomes reachable again, fails or leaves.
       */
      UNREACHABLE("member-unreachable"),
      /** An unreachable member responded before it was declared failed. */
      REACHABLE("member-reachable");

      private final String text;

      Kind(String text) {
        this.text = text;
      }

      /** Returns the event name, such as {@code member-join}. */
      public String text() {
        return text;
      }

      /**
       * Returns whether this is {@link #UNREACHABLE} or {@link #REACHABLE}. Serf has no such
       * events. They do not change a member's status and are never coalesced.
       */
      public boolean isReachability() {
        return this == UNREACHABLE || this == REACHABLE;
      }
    }
  }

  /**
   * A user event. Each member receives it at most once. Gossip almost always reaches every member,
   * but delivery is not guaranteed.
   *
   * @param lamportTime orders user events: an event that a member sends after receiving this event
   *     has a higher time. A targeted event has the time of the query that carries it, which orders
   *     it among queries and other targeted events and is the same on all receivers
   * @param coalesce whether the sender allows the event to be merged with others of the same name
   */
  record User(long lamportTime, String name, byte[] payload, boolean coalesce)
      implements ClusterEvent {}

  /**
   * A query that this member can answer once, before the deadline.
   *
   * @param lamportTime orders this query among other queries
   * @param deadlineNanos when the sender stops accepting responses, on the clock of the instance
   *     that delivers the event ({@link System#nanoTime()} for an embedded member)
   */
  record Query(
      long lamportTime, String name, byte[] payload, long deadlineNanos, Responder responder)
      implements ClusterEvent {

    /** Calls {@link Responder#respond}. */
    public void respond(byte[] answer) {
      responder.respond(answer);
    }

    /**
     * Returns whether the deadline has not passed yet. Check this before doing expensive work. A
     * response at the last moment may still be rejected.
     *
     * @param nowNanos the current time on the clock of {@code deadlineNanos}
     */
    public boolean isOpen(long nowNanos) {
      return deadlineNanos - nowNanos >= 0;
    }
  }

  /** Answers a query. */
  interface Responder {
    /**
     * Sends the response. With an embedded member, any thread may call this method.
     *
     * @param payload must fit the response size limit, together with its envelope
     * @throws SerfException if a response was already sent, the deadline has passed, or the payload
     *     is too large
     */
    void respond(byte[] payload);
  }
}
