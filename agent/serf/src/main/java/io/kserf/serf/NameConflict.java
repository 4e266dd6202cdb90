package io.kserf.serf;

import io.kserf.serf.wire.ConflictResponse;
import io.kserf.serf.wire.SerfMessage;
import io.kserf.swim.Address;
import io.kserf.swim.MalformedMessageException;
import io.kserf.swim.SwimException;
import io.kserf.swim.instance.Swim;
import io.kserf.swim.msgpack.GoString;
import io.kserf.swim.runtime.CompletionHandler;
import io.kserf.swim.table.Member;

/**
 * Two members claim one name. If it is this member's, the cluster votes: each member responds with
 * the one that it lists under that name, and without a majority this member shuts down.
 */
final class NameConflict {
  private final SerfContext context;
  private final SerfEngineConfig settings;
  private final Swim swim;
  private final MemberLifecycle lifecycle;
  private final Queries queries;
  private final SerfListener listener;
  private boolean isVoting;

  NameConflict(
      SerfContext context,
      SerfEngineConfig settings,
      Swim swim,
      MemberLifecycle lifecycle,
      Queries queries,
      SerfListener listener) {
    this.context = context;
    this.settings = settings;
    this.swim = swim;
    this.lifecycle = lifecycle;
    this.queries = queries;
    this.listener = listener;
  }

  void onConflict(Member known, Address claimant) {
    if (!known.name().equals(swim.self().name())) {
      context
          .inputErrors()
          .rejected(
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
                .formatted(claimant, settings.nameConflictResolution()));
    if (settings.nameConflictResolution()) {
      // Membership reports this while it handles a message, and must not be called to send now.
      isVoting = true;
      context.runLater(() -> vote(claimant));
    }
  }

  private void vote(Address claimant) {
    try {
      byte[] name = GoString.encode(swim.self().name());
      queries.sendQuery(InternalQueries.CONFLICT, name, QueryParams.DEFAULT, new Vote(claimant));
    } catch (SerfException e) {
      isVoting = false;
      context.error(() -> "serf: Failed to start name resolution query: " + e.getMessage());
    }
  }

  /** Counts how many of the other members list this one under its name. */
  private final class Vote implements QueryListener {
    private final Address claimant;
    private int votes;
    private int forThisMember;

    Vote(Address claimant) {
      this.claimant = claimant;
    }

    @Override
    public void onAck(String from) {}

    @Override
    public void onResponse(String from, byte[] payload) {
      try {
        if (SerfMessage.decode(payload) instanceof ConflictResponse(var known)) {
          votes++;
          if (known != null && isThisMember(known)) {
            forThisMember++;
          }
        } else {
          context
              .inputErrors()
              .rejected(() -> "serf: Invalid conflict query response type from " + from);
        }
      } catch (MalformedMessageException e) {
        context.inputErrors().malformed(e.causing("Failed to decode conflict query response"));
      }
    }

    private boolean isThisMember(ConflictResponse.Known known) {
      byte[] ip = known.addr() == null ? new byte[0] : known.addr();
      return Address.of(ip, known.port()).isSameEndpoint(swim.self().address());
    }

    @Override
    public void onDone() {
      isVoting = false;
      if (!lifecycle.isAlive()) {
        return;
      }
      String result = "[" + forThisMember + " / " + votes + "]";
      if (forThisMember >= votes / 2 + 1) {
        context.info(() -> "serf: majority in name conflict resolution " + result);
        return;
      }
      // After a forged message, the others may list another member under this name, or none at all.
      // That alone must not stop an agent.
      swim.verifyName(claimant, swim.self().name(), new Rival(claimant, result));
    }
  }

  /** The other member of this name, if one answers at that address. */
  private final class Rival implements CompletionHandler<Void> {
    private final Address address;
    private final String votes;

    Rival(Address address, String votes) {
      this.address = address;
      this.votes = votes;
    }

    @Override
    public void succeeded(Void nothing) {
      if (lifecycle.isAlive()) {
        String reason = "minority in name conflict resolution, quiting " + votes;
        context.warn(() -> "serf: " + reason);
        context.errorBoundary().run("a name conflict", () -> listener.onNameConflictLost(reason));
      }
    }

    @Override
    public void failed(SwimException cause) {
      context.warn(
          () ->
              "serf: minority in name conflict resolution %s, but no member of this name answers at %s (unless this agent had that address before, packets may be forged: set an encryption key)"
                  .formatted(votes, address));
    }
  }
}
