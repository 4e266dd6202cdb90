package io.kserf.swim.instance;

import io.kserf.swim.Address;
import io.kserf.swim.AllowedSources;
import io.kserf.swim.runtime.SwimContext;
import io.kserf.swim.table.MemberTable;
import io.kserf.swim.wire.Message;
import org.jspecify.annotations.Nullable;

/**
 * Accepts or drops input by its source address; see {@link AllowedSources}. Only encryption
 * protects against a host that can forge source addresses, such as a host on the same network.
 */
final class SourceFilter {
  private final SwimContext context;
  private final AllowedSources allowedSources;
  private final MemberTable table;

  SourceFilter(SwimContext context) {
    this.context = context;
    this.allowedSources = context.config().allowedSources();
    this.table = context.table();
  }

  /** Returns whether input from this address is allowed. Rejected input is counted and logged. */
  boolean admit(Address from, String carrier) {
    return allowedSources.allows(from)
        || refuse(carrier + " from " + from, "the address is not in an allowed network");
  }

  /**
   * Returns whether this address may send this message in a packet. Rejected messages are counted
   * and logged.
   */
  boolean isCredible(Address from, Message message) {
    if (!allowedSources.strictSources()) {
      return true;
    }
    return switch (message) {
      case Message.Ping ping -> statesOwnAddress(from, ping.sourceAddr());
      case Message.IndirectPing ping ->
          isMember(from, message) && statesOwnAddress(from, ping.sourceAddr());
      default -> isMember(from, message);
    };
  }

  /**
   * Applies {@link #isCredible} to a stream. A joining member is not in the table yet, so its
   * push/pull must list its address instead.
   */
  boolean isCredibleStream(Address from, Message message) {
    if (message instanceof Message.PushPull state
        && state.join()
        && allowedSources.strictSources()) {
      boolean listsItself = state.nodes().stream().anyMatch(node -> isSameHost(from, node.addr()));
      return listsItself
          || refuse("a join from " + from, "the join does not list a member at that address");
    }
    return isCredible(from, message);
  }

  private boolean isMember(Address from, Message message) {
    return table.hasHost(from)
        || refuse(
            "a message of type %s from %s".formatted(message.getClass().getSimpleName(), from),
            "no member has this address");
  }

  private boolean statesOwnAddress(Address from, byte @Nullable [] stated) {
    return stated == null
        || isSameHost(from, stated)
        || refuse("a ping from " + from, "the ping states a different source address");
  }

  private static boolean isSameHost(Address from, byte @Nullable [] ip) {
    return ip != null && Address.of(ip, 0).host().equals(from.host());
  }

  private boolean refuse(String what, String why) {
    context.errors().sourceRejected(what, why);
    return false;
  }
}
