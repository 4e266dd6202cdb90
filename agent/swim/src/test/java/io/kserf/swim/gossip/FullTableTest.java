package io.kserf.swim.gossip;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.swim.CountingTelemetry;
import io.kserf.swim.Instance;
import io.kserf.swim.Keyring;
import io.kserf.swim.Log;
import io.kserf.swim.ManualTime;
import io.kserf.swim.RecordingDelegate;
import io.kserf.swim.SwimSettings;
import io.kserf.swim.membership.AddressConflicts;
import io.kserf.swim.membership.Incarnation;
import io.kserf.swim.membership.JoinBurstSync;
import io.kserf.swim.membership.LocalHealth;
import io.kserf.swim.membership.MembershipState;
import io.kserf.swim.membership.Refutation;
import io.kserf.swim.runtime.ErrorBoundary;
import io.kserf.swim.runtime.InputErrors;
import io.kserf.swim.runtime.StreamTransport;
import io.kserf.swim.runtime.SwimContext;
import io.kserf.swim.runtime.TimerScope;
import io.kserf.swim.table.Identities;
import io.kserf.swim.table.MemberTable;
import io.kserf.swim.table.PeerSelector;
import io.kserf.swim.wire.PacketCodec;
import io.kserf.swim.wire.StreamCodec;
import java.util.ArrayList;
import java.util.Random;
import org.junit.jupiter.api.Test;

class FullTableTest {
  private final ArrayList<String> log = new ArrayList<>();
  private final MemberTable table = new MemberTable(2, false);
  private final RecordingDelegate delegate = new RecordingDelegate();
  private final MembershipState membership = membership();

  @Test
  void aMemberTooManyIsIgnoredAndTheOthersGoOn() {
    membership.onAlive(Instance.alive(1, 1));
    membership.onAlive(Instance.alive(2, 1));
    membership.onAlive(Instance.alive(3, 1));
    membership.onAlive(Instance.alive(2, 7));

    assertThat(delegate.events).containsExactly("join m1", "join m2");
    assertThat(table.get("m2").incarnation()).isEqualTo(7);
    assertThat(log).containsExactly("memberlist: Ignoring m3: the member table is full");
  }

  @Test
  void messagesAboutMadeUpNamesDoNotPileUpWithoutBound() {
    var self = Instance.started();
    for (int i = 0; i < Gossip.MAX_QUEUED + 1_000; i++) {
      self.receive(Instance.alive("made-up-" + i, Instance.address(2), 1, Instance.META));
    }

    assertThat(self.swim.queueDepth()).isEqualTo(Gossip.MAX_QUEUED);
  }

  private MembershipState membership() {
    var time = new ManualTime();
    var telemetry = new CountingTelemetry();
    Log lines = (level, message) -> log.add(message.get());
    var errors = new InputErrors(lines, telemetry, time);
    var context =
        new SwimContext(
            SwimSettings.lan("self", Instance.ADDRESS).build(),
            new Instance(settings -> {}, Keyring.disabled()),
            new TimerScope(time, Runnable::run),
            delegate,
            lines,
            telemetry,
            errors,
            new ErrorBoundary("", lines, time::nowNanos, () -> {}),
            Identities.unshared(),
            table,
            new PeerSelector(table, new Random(1)),
            new Random(1));
    var keyring = Keyring.disabled();
    var queue = new BroadcastQueue<>(() -> 4, OutboundMessage::length);
    var packetSender =
        new PacketSender(context, queue, new PacketCodec("", false, keyring, new Random(1)));
    var streamTransport =
        new StreamTransport(context, new StreamCodec("", false, keyring, new Random(1)));
    var gossip = new Gossip(context, queue, packetSender);
    return new MembershipState(
        context,
        gossip,
        packetSender,
        new Refutation(
            context, gossip, packetSender, new LocalHealth(8, telemetry), new Incarnation(time)),
        new AddressConflicts(context, packetSender, streamTransport),
        new JoinBurstSync(context));
  }
}
