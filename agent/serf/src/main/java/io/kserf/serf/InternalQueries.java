package io.kserf.serf;

import io.kserf.serf.wire.ConflictResponse;
import io.kserf.serf.wire.ConflictResponse.Known;
import io.kserf.serf.wire.SerfMessage;
import io.kserf.swim.msgpack.GoString;
import org.jspecify.annotations.Nullable;

/** Serf's internal queries. They are answered here and never reach the application. */
final class InternalQueries {
  static final String PREFIX = "_serf_";
  static final String PING = PREFIX + "ping";
  static final String CONFLICT = PREFIX + "conflict";

  private final SerfContext context;
  private final String self;
  private final SerfMemberTable table;
  private final KeyQueryHandler keys;

  InternalQueries(SerfContext context, String self, SerfMemberTable table, KeyQueryHandler keys) {
    this.context = context;
    this.self = self;
    this.table = table;
    this.keys = keys;
  }

  static boolean isInternal(String name) {
    return name.startsWith(PREFIX);
  }

  void answer(IncomingQuery query) {
    switch (query.name()) {
      case PING -> {
        // It needs only the ack, which was sent already.
      }
      case CONFLICT -> answerConflict(query);
      case KeyManager.INSTALL -> keys.install(query, response -> respond(query, response));
      case KeyManager.USE -> keys.use(query, response -> respond(query, response));
      case KeyManager.REMOVE -> keys.remove(query, response -> respond(query, response));
      case KeyManager.LIST -> respond(query, keys.list(query));
      default ->
          context
              .inputErrors()
              .rejected(() -> "serf: Unhandled internal query '" + query.name() + "'");
    }
  }

  /**
   * Responds with the member that this one lists under the name. A member that claims the name
   * itself has no vote.
   */
  private void answerConflict(IncomingQuery query) {
    byte[] payload = query.payload();
    String name = GoString.decode(payload, 0, payload.length);
    if (name.equals(self)) {
      return;
    }
    context.debug(() -> "serf: Got conflict resolution query for '" + name + "'");
    MemberRecord record = table.find(name);
    respond(query, new ConflictResponse(record == null ? null : toKnown(record.member())));
  }

  private static Known toKnown(SerfMember member) {
    var v = member.versions();
    byte[] versions = {
      (byte) v.protocolMin(),
      (byte) v.protocolMax(),
      (byte) v.protocolCurrent(),
      (byte) v.delegateMin(),
      (byte) v.delegateMax(),
      (byte) v.delegateCurrent()
    };
    return new Known(
        member.name(),
        member.address().ip(),
        member.address().port(),
        member.tags(),
        member.status().ordinal(),
        versions);
  }

  private void respond(IncomingQuery query, @Nullable SerfMessage response) {
    if (response == null) {
      return;
    }
    try {
      query.respond(response.encode());
    } catch (SerfException e) {
      context
          .inputErrors()
          .rejected(
              () -> "serf: Failed to respond to " + query.name() + " query: " + e.getMessage());
    }
  }
}
