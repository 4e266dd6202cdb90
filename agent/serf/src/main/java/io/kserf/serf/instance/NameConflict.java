package io.kserf.serf.instance;

import io.kserf.serf.QueryParams;
import io.kserf.serf.SerfException;
import io.kserf.serf.SerfMember;
import io.kserf.serf.membership.MemberRecord;
import io.kserf.serf.membership.SerfMemberTable;
import io.kserf.serf.query.IncomingQuery;
import io.kserf.serf.query.Queries;
import io.kserf.serf.query.QueryListener;
import io.kserf.serf.runtime.SerfContext;
import io.kserf.serf.runtime.SerfListener;
import io.kserf.serf.wire.ConflictResponse;
import io.kserf.serf.wire.SerfMessage;
import io.kserf.swim.Address;
import io.kserf.swim.MalformedMessageException;
import io.kserf.swim.instance.Swim;
import io.kserf.swim.msgpack.GoString;
import io.kserf.swim.runtime.CompletionHandler;
import io.kserf.swim.table.Member;
import java.util.Arrays;

/**
 * Resolves a conflict between two members that claim the same name. If the name is this member's,
 * it holds a vote: every other member responds with the member that it lists under the name.
 * Without a majority, this member shuts down.
 */
final class NameConflict {
  static final String QUERY = Queries.PREFIX + "conflict";

  private final SerfContext context;
  private final Swim swim;
  private final Queries queries;
  private final SerfListener listener;
  private boolean isVoting;

  NameConflict(SerfContext context, Swim swim, Queries queries, SerfListener listener) {
    this.context = context;
    this.swim = swim;
    this.queries = queries;
    this.listener = listener;
  }

  void onConflict(Member known, Address claimant) {
    if (!known.name().equals(context.self())) {
      context.reject(
          () ->
              "serf: Name conflict for '%s' both %s and %s are claiming"
                  .formatted(known.name(), known.address(), claimant));
      return;
    }
    if (isVoting) {
      return;
    }
    context.error(
        () ->
            "serf: Node name conflicts with another node at %s. Names must be unique! (Resolution enabled: %s)"
                .formatted(claimant, context.settings().nameConflictResolution()));
    if (context.settings().nameConflictResolution()) {
      // The SWIM layer is still handling a message, so the query must be sent later.
      isVoting = true;
      context.runLater(() -> vote(claimant));
    }
  }

  /** Responds with the member that is listed under the name. A claimant of the name has no vote. */
  void answer(IncomingQuery query, SerfMemberTable table) {
    String name = GoString.decode(query.payload(), 0, query.payload().length);
    if (!name.equals(context.self())) {
      context.debug(() -> "serf: Got conflict resolution query for '" + name + "'");
      MemberRecord record = table.find(name);
      query.respondOrLog(new ConflictResponse(record == null ? null : toKnown(record)));
    }
  }

  private static ConflictResponse.Known toKnown(MemberRecord record) {
    SerfMember member = record.member();
    return new ConflictResponse.Known(
        member.name(),
        member.address().ip(),
        member.address().port(),
        member.tags(),
        member.status().ordinal(),
        Arrays.copyOf(record.identity().versions(), 6));
  }

  private void vote(Address claimant) {
    try {
      byte[] name = GoString.encode(context.self());
      queries.sendQuery(QUERY, name, QueryParams.DEFAULT, new Vote(claimant));
    } catch (SerfException e) {
      isVoting = false;
      context.error(() -> "serf: Failed to start name resolution query: " + e.getMessage());
    }
  }

  /** Counts the members that list this member's address under its name. */
  private final class Vote implements QueryListener {
    private final Address claimant;
    private int votes;
    private int forThisMember;

    Vote(Address claimant) {
      this.claimant = claimant;
    }

    @Override
    public void onResponse(String from, byte[] payload) {
      try {
        if (SerfMessage.decode(payload) instanceof ConflictResponse(var known)) {
          votes++;
          if (known != null && isThisMember(known)) {
            forThisMember++;
          }
        } else {
          context.reject(() -> "serf: Invalid conflict query response type from " + from);
        }
      } catch (MalformedMessageException e) {
        context.malformed(e.causing("Failed to decode conflict query response"));
      }
    }

    private boolean isThisMember(ConflictResponse.Known known) {
      byte[] ip = known.addr() == null ? new byte[0] : known.addr();
      return Address.of(ip, known.port()).isSameEndpoint(swim.self().address());
    }

    @Override
    public void onDone() {
      isVoting = false;
      if (!context.isAlive()) {
        return;
      }
      String result = "[" + forThisMember + " / " + votes + "]";
      if (forThisMember >= votes / 2 + 1) {
        context.info(() -> "serf: majority in name conflict resolution " + result);
        return;
      }
      // A forged message can make the others list a different member, or none, under this name. The
      // agent therefore stops only if the claimant really exists.
      swim.verifyName(
          claimant,
          context.self(),
          CompletionHandler.of(_ -> giveUp(result), _ -> warnOfAbsentClaimant(result)));
    }

    private void giveUp(String result) {
      if (context.isAlive()) {
        String reason = "minority in name conflict resolution, quiting " + result;
        context.warn(() -> "serf: " + reason);
        context.guard("a name conflict", () -> listener.onNameConflictLost(reason));
      }
    }

    private void warnOfAbsentClaimant(String result) {
      context.warn(
          () ->
              "serf: minority in name conflict resolution %s, but no member of this name answers at %s (unless this agent had that address before, packets may be forged: set an encryption key)"
                  .formatted(result, claimant));
    }
  }
}
