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
   * One or more members changed. An event contains one kind of change.
   *
   * @param members the members after the change, or before it if they were reaped; never empty.
   *     Without coalescing there is exactly one
   */
  record Members(Kind kind, List<SerfMember> members) implements ClusterEvent {
    /** Kinds of change, with the names that handlers and RPC use. */
    public enum Kind {
      /** A new member is alive, or one that failed or left is alive again. */
      JOIN("member-join"),
      /** A member has left gracefully, or was marked as left by a force-leave. */
      LEAVE("member-leave"),
      /** A member no longer answers. Other members try to reconnect to it. */
      FAILED("member-failed"),
      /** The tags, the address or the protocol of a member changed. */
      UPDATE("member-update"),
      /** A member that failed or left some time ago was removed from the list of members. */
      REAP("member-reap"),
      /**
       * A member became {@linkplain SerfMember#isUnreachable() unreachable}. It is still alive, and
       * will be reachable again, fail or leave.
       */
      UNREACHABLE("member-unreachable"),
      /** An unreachable member has answered before it failed. */
      REACHABLE("member-reachable");

      private final String text;

      Kind(String text) {
        this.text = text;
      }

      /** The event's name, for instance {@code member-join}. */
      public String text() {
        return text;
      }

      /**
       * Whether this is {@link #UNREACHABLE} or {@link #REACHABLE}. Serf has no such events. They
       * change no member's status and are never coalesced.
       */
      public boolean isReachability() {
        return this == UNREACHABLE || this == REACHABLE;
      }
    }
  }

  /**
   * A user event. Each member receives it at most once. Gossip reaches nearly all members, but does
   * not guarantee it.
   *
   * @param lamportTime orders user events: an event that a member sends after it has received this
   *     one has a higher time. An event for some members only has the time of the query that
   *     carries it. That time orders it among queries and other such events, and is the same on all
   *     receivers
   * @param coalesce whether the sender permits merging it with other events of the same name
   */
  record User(long lamportTime, String name, byte[] payload, boolean coalesce)
      implements ClusterEvent {}

  /**
   * A query that this member may answer, once, before its deadline.
   *
   * @param lamportTime orders it among queries
   * @param deadlineNanos when the sender of the query stops accepting responses, on the clock of
   *     the instance that delivers the event: {@link System#nanoTime()} for an embedded member
   */
  record Query(
      long lamportTime, String name, byte[] payload, long deadlineNanos, Responder responder)
      implements ClusterEvent {

    /** Calls {@link Responder#respond}. */
    public void respond(byte[] answer) {
      responder.respond(answer);
    }

    /**
     * Whether the deadline is still to come. Check it before expensive work. A response in the last
     * moment may still be rejected.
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
     * @throws SerfException if an answer was sent before, the deadline is over, or the payload is
     *     too large
     */
    void respond(byte[] payload);
  }
}
