package io.kserf.swim.probe;

import io.kserf.swim.Log;
import io.kserf.swim.SwimException;
import io.kserf.swim.TransportFailure;
import io.kserf.swim.membership.AddressConflicts;
import io.kserf.swim.membership.LocalHealth;
import io.kserf.swim.membership.MembershipState;
import io.kserf.swim.membership.Refutation;
import io.kserf.swim.probe.Probe.Result;
import io.kserf.swim.runtime.SendFailedException;
import io.kserf.swim.runtime.SwimContext;
import io.kserf.swim.runtime.TransportFailures;
import io.kserf.swim.table.Member;
import io.kserf.swim.table.MemberTable;
import org.jspecify.annotations.Nullable;

/**
 * Probes one member at a time. Each round probes every member once, in random order (SWIM §4.3). A
 * member that does not answer within the probe interval becomes suspect (SWIM §3.1). {@link
 * NeighbourWatch} probes a few members more often.
 *
 * <p>Lifeguard adds nacks, which a relaying member sends if its indirect ping is not answered. If
 * the nacks are missing too, this member is probably disconnected itself, so its {@link
 * LocalHealth} worsens.
 */
public final class FailureDetector implements Probe.Listener {
  private final SwimContext context;
  private final MemberTable table;
  private final LocalHealth localHealth;
  private final MembershipState membership;
  private final AddressConflicts conflicts;

  private final TransportFailures transportFailures;
  private final NeighbourWatch neighbourWatch;
  private final ProbeLoop probes;

  /** The position in the table that is probed next. */
  private int nextPosition;

  private boolean lastWasOutOfTurn;

  public FailureDetector(
      Probe.Services services,
      LocalHealth localHealth,
      MembershipState membership,
      Refutation refutation,
      AddressConflicts conflicts,
      TransportFailures transportFailures) {
    this.context = services.context();
    this.table = context.table();
    this.localHealth = localHealth;
    this.membership = membership;
    this.conflicts = conflicts;

    this.transportFailures = transportFailures;
    this.neighbourWatch = new NeighbourWatch(services.withoutPayload(), membership, refutation);
    this.probes = new ProbeLoop(services, this::intervalNanos, this::nextTarget, this);
  }

  public void start() {
    long interval = context.timing().probeInterval().toNanos();
    context.timers().every(interval, context.random(), this::tick);
  }

  private void tick() {
    probes.tick();
    if (context.detection().isExtended()) {
      neighbourWatch.tick();
    }
  }

  private long intervalNanos() {
    if (localHealth.score() > 0) {
      context.telemetry().count("memberlist.degraded.probe", 1);
    }
    return localHealth.stretch(context.timing().probeInterval().toNanos());
  }

  // Choosing the target

  /**
   * Address conflicts are probed out of turn, but use at most every second probe, so that forged
   * claims cannot block regular probes.
   */
  private @Nullable Member nextTarget() {
    Member conflicting = lastWasOutOfTurn ? null : conflicts.nextToProbe();
    lastWasOutOfTurn = conflicting != null;
    return conflicting != null ? conflicting : nextInRound();
  }

  private @Nullable Member nextInRound() {
    for (int checked = 0; checked < table.size(); checked++) {
      if (nextPosition >= table.size()) {
        beginRound();
        continue;
      }
      Member member = table.at(nextPosition++);
      if (!member.state().isGone() && !context.isSelf(member.name())) {
        return member;
      }
    }
    return null;
  }

  /** Removes members that are dead or left and no longer get gossip. */
  private void beginRound() {
    nextPosition = 0;
    long reapBefore =
        context.timers().nowNanos() - context.timing().gossipToTheDeadTime().toNanos();
    table.reapAndShuffle(
        member ->
            member.state().isGone()
                && member.stateSinceNanos() < reapBefore
                && !context.isSelf(member.name()),
        context.random());
  }

  // Handling the result

  @Override
  public void onAckAfterEnd(Member target) {
    membership.onLateAnswer(target);
  }

  @Override
  public void onResult(Member target, Result result) {
    switch (result) {
      case Result.Ack ack -> {
        localHealth.improve();
        context.peers().onResponse(target.name());
        context.delegate().onRoundTrip(target, ack.roundTripNanos(), ack.payload());
      }
      case Result.LateAck _ -> localHealth.improve();
      case Result.StreamAck(SendFailedException sendFailure) -> {
        localHealth.improve();
        transportFailures.add(target.name(), TransportFailure.Transport.UDP);
        context.log(
            Log.Level.WARN,
            () ->
                "memberlist: Was able to connect to %s over TCP but UDP probes failed, network may be misconfigured (%s)"
                    .formatted(target.name(), udpFailure(target, sendFailure)));
      }
      case Result.NoAck noAck -> {
        localHealth.worsen(noAck.missingNacks());
        membership.onProbeFailed(
            target, neighbourWatch.reportablePort(target.name(), noAck.port()));
      }
      case Result.NotSent(SwimException cause) ->
          context.log(
              Log.Level.ERR,
              () ->
                  "memberlist: Failed to send ping to %s at %s: %s"
                      .formatted(target.name(), target.address(), cause.getMessage()));
    }
  }

  /**
   * An unanswered ping does not prove that UDP is blocked: the TCP ping is sent later, so a member
   * that was starved of CPU may answer only that one in time.
   */
  private static String udpFailure(Member target, @Nullable SendFailedException sendFailure) {
    return sendFailure != null
        ? String.valueOf(sendFailure.getMessage())
        : "no ack arrived from %s/udp in time; possible causes: a firewall, packet loss, or too little CPU on either member"
            .formatted(target.address());
  }
}
