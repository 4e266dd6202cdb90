package io.kserf.swim.instance;

import io.kserf.swim.Address;
import io.kserf.swim.AllowedSources;
import io.kserf.swim.runtime.SwimContext;
import io.kserf.swim.table.MemberTable;
import io.kserf.swim.wire.Message;
import org.jspecify.annotations.Nullable;

/**
 * Accepts or drops input by its source address; see {@link AllowedSources}. This does not stop a
 * host that can forge source addresses, such as one on the same network: only an encryption key
 * does.
 */
final class SourceFilter {
  private final SwimContext context;
  private final AllowedSources allowedSources;
  private final MemberTable table;

  SourceFilter(SwimContext context, MemberTable table) {
    this.context = context;
    this.allowedSources = context.config().allowedSources();
    this.table = table;
  }

  /** Whether this address may send anything. If not, that is counted and logged. */
  boolean admit(Address from, String carrier) {
    if (allowedSources.allows(from)) {
      return true;
    }
    context
        .errors()
        .sourceRejected(carrier + " from " + from, "the address is in no allowed network");
    return false;
  }

  /** Whether this address may send this message in a packet. If not, that is counted and logged. */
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
   * As {@link #isCredible}, for a stream. A joining member is not in the table yet, but its
   * push/pull must list its address.
   */
  boolean isCredibleStream(Address from, Message message) {
    if (message instanceof Message.PushPull state
        && state.join()
        && allowedSources.strictSources()) {
      boolean listsItself = state.nodes().stream().anyMatch(node -> isSameHost(from, node.addr()));
      return listsItself || refuse("a join from " + from, "it lists no member at that address");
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
        || refuse("a ping from " + from, "it states another source address");
  }

  private static boolean isSameHost(Address from, byte @Nullable [] ip) {
    return ip != null && Address.of(ip, 0).host().equals(from.host());
  }

  private boolean refuse(String what, String why) {
    context.errors().sourceRejected(what, why);
    return false;
  }
}
