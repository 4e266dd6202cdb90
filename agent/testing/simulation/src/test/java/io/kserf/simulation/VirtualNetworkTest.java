package io.kserf.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kserf.swim.Address;
import io.kserf.swim.wire.Message.Ack;
import io.kserf.swim.wire.MessageCodec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class VirtualNetworkTest {
  private static final byte[] REQUEST = MessageCodec.encode(new Ack(1, null));
  private static final byte[] ANSWER = MessageCodec.encode(new Ack(2, null));
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final VirtualNetwork network = new VirtualNetwork(1);
  private final VirtualHost<RecordingProcess> a = host("a", 1);
  private final VirtualHost<RecordingProcess> b = host("b", 2);

  /** Records packets, and answers streams. */
  private static final class RecordingProcess implements HostProcess {
    private final HostServices services;
    private final List<Integer> datagrams = new ArrayList<>();
    private final List<Address> diallers = new ArrayList<>();
    private byte[] answer = ANSWER;

    RecordingProcess(HostServices services) {
      this.services = services;
    }

    @Override
    public void start() {}

    @Override
    public void onDatagram(Address from, byte[] datagram) {
      datagrams.add((int) datagram[0]);
    }

    @Override
    public byte[] onStream(Address from, byte[] request) {
      diallers.add(from);
      return answer;
    }
  }

  private VirtualHost<RecordingProcess> host(String name, int number) {
    return network.host(name, Address.ipv4(10, 0, 0, number, 7946), RecordingProcess::new);
  }

  private void start() {
    a.start();
    b.start();
  }

  private void send(int count) {
    for (int i = 0; i < count; i++) {
      a.process().services.network().send(b.address(), new byte[] {(byte) i});
    }
  }

  private SimulatedOutcome<byte[]> exchange() {
    var outcome = new SimulatedOutcome<byte[]>();
    a.process().services.network().exchange(b.address(), REQUEST, TIMEOUT, outcome);
    assertThat(outcome.isOver()).isFalse();
    return outcome;
  }

  private void run(Duration duration) {
    network.time().run(duration);
  }

  @Test
  void aDatagramArrivesAfterTheLatency() {
    start();
    network.setConditions(
        NetworkConditions.lan().withLatency(Duration.ofMillis(10), Duration.ofMillis(10)));
    send(1);
    run(Duration.ofNanos(9_999_999));
    assertThat(b.process().datagrams).isEmpty();
    run(Duration.ofNanos(1));
    assertThat(b.process().datagrams).containsExactly(0);
  }

  @Test
  void datagramsOvertakeEachOtherButNoneIsLostOrRepeatedByDefault() {
    start();
    send(100);
    run(Duration.ofMillis(2));
    assertThat(b.process().datagrams).hasSize(100).doesNotHaveDuplicates();
    assertThat(b.process().datagrams)
        .isNotEqualTo(b.process().datagrams.stream().sorted().toList());
  }

  @Test
  void lossAndDuplicationTakeTheirShare() {
    start();
    network.setConditions(NetworkConditions.lan().withLoss(0.5));
    send(100);
    run(Duration.ofSeconds(1));
    assertThat(b.process().datagrams).hasSizeBetween(30, 70);
    b.process().datagrams.clear();
    network.setConditions(NetworkConditions.lan().withDuplication(1));
    send(100);
    run(Duration.ofSeconds(1));
    assertThat(b.process().datagrams).hasSize(200);
  }

  @Test
  void nothingReachesOrLeavesACrashedProcess() {
    start();
    var services = a.process().services;
    var late = new ArrayList<String>();
    services.timers().after(1_000_000, () -> late.add("timer"));
    send(1);
    a.crash();
    services.network().send(b.address(), new byte[] {7});
    b.process().services.network().send(a.address(), new byte[] {8});
    run(Duration.ofSeconds(1));

    // Packets that were in flight when the sender crashed still arrive.
    assertThat(b.process().datagrams).containsExactly(0);
    assertThat(late).isEmpty();
    assertThatThrownBy(a::process).hasMessage("nothing runs on a");
    a.start();
    assertThat(a.process().datagrams).isEmpty();
  }

  @Test
  void whatArrivesAtAPausedProcessWaitsInItsOrder() {
    start();
    b.pause(Duration.ofSeconds(1));
    var late = new ArrayList<Long>();
    b.process().services.timers().after(1, () -> late.add(network.time().nowNanos()));
    send(3);
    run(Duration.ofMillis(999));
    assertThat(b.process().datagrams).isEmpty();
    run(Duration.ofMillis(1));
    assertThat(b.process().datagrams).hasSize(3);
    assertThat(late).containsExactly(1_000_000_000L);
  }

  @Test
  void aPartitionCutsBothWaysAndHeals() {
    start();
    network.partition(List.of(a));
    send(3);
    run(Duration.ofSeconds(1));
    assertThat(b.process().datagrams).isEmpty();
    network.heal();
    send(3);
    run(Duration.ofSeconds(1));
    assertThat(b.process().datagrams).hasSize(3);
  }

  @Test
  void aSeveredLinkIsCutInOneDirection() {
    start();
    network.sever(b, a);
    send(1);
    b.process().services.network().send(a.address(), new byte[1]);
    run(Duration.ofSeconds(1));
    assertThat(b.process().datagrams).hasSize(1);
    assertThat(a.process().datagrams).isEmpty();
  }

  @Test
  void aDeafHostSendsAndAMuteOneReceives() {
    start();
    network.setDeaf(b, true);
    send(1);
    b.process().services.network().send(a.address(), new byte[1]);
    run(Duration.ofSeconds(1));
    assertThat(b.process().datagrams).isEmpty();
    assertThat(a.process().datagrams).hasSize(1);

    network.setDeaf(b, false);
    network.setMute(b, true);
    send(1);
    b.process().services.network().send(a.address(), new byte[1]);
    run(Duration.ofSeconds(1));
    assertThat(b.process().datagrams).hasSize(1);
    assertThat(a.process().datagrams).hasSize(1);
  }

  @Test
  void aHostThatLosesPacketsLosesThemBothWaysUntilItIsHealed() {
    start();
    network.setLoss(b, 0.8);
    assertThat(network.hasNoFaults(b)).isFalse();
    send(100);
    run(Duration.ofSeconds(1));
    assertThat(b.process().datagrams).hasSizeBetween(5, 40);

    network.heal();
    b.process().datagrams.clear();
    send(100);
    run(Duration.ofSeconds(1));
    assertThat(b.process().datagrams).hasSize(100);
    assertThat(network.hasNoFaults(b)).isTrue();
  }

  @Test
  void aSlowHostHandlesWhatArrivesLaterButItsTimersAreOnTime() {
    start();
    b.setLag(Duration.ofMillis(300));
    var timers = new ArrayList<Long>();
    b.process().services.timers().after(1, () -> timers.add(network.time().nowNanos()));
    send(1);
    run(Duration.ofMillis(299));
    assertThat(b.process().datagrams).isEmpty();
    assertThat(timers).containsExactly(1L);
    run(Duration.ofMillis(3));
    assertThat(b.process().datagrams).containsExactly(0);
  }

  @Test
  void aSlowHostHandlesRepliesOnStreamsLater() {
    start();
    a.setLag(Duration.ofMillis(700));
    var outcome = exchange();
    // The lag applies twice: when the connection opens, and when the reply arrives.
    run(Duration.ofMillis(1_400));
    assertThat(outcome.isOver()).isFalse();
    run(Duration.ofMillis(8));
    assertThat(outcome.succeeded()).isTrue();
  }

  @Test
  void aBlockedHostHandlesRepliesOnStreamsAfterwardsUnlessTheyCameTooLate() {
    start();
    var late = exchange();
    a.block(TIMEOUT.plusSeconds(1));
    run(TIMEOUT);
    assertThat(late.failure()).hasMessageContaining("no reply within 5000 ms");

    var outcome = exchange();
    run(Duration.ofSeconds(1));
    assertThat(outcome.isOver()).isFalse();
    run(Duration.ofMillis(8));
    assertThat(outcome.succeeded()).isTrue();
  }

  @Test
  void afterAJumpOfTheClockWhatIsDueByThenIsDueAtOnce() {
    start();
    var timers = a.process().services.timers();
    var fired = new ArrayList<String>();
    timers.after(Duration.ofSeconds(10).toNanos(), () -> fired.add("mine"));
    b.process().services.timers().after(Duration.ofSeconds(10).toNanos(), () -> fired.add("its"));
    long before = timers.nowNanos();

    a.jumpClock(Duration.ofMinutes(1));
    run(Duration.ZERO);

    assertThat(timers.nowNanos() - before).isEqualTo(60_000_000_000L);
    assertThat(fired).containsExactly("mine");
    run(Duration.ofSeconds(10));
    assertThat(fired).containsExactly("mine", "its");
  }

  @Test
  void aPausedProcessHasRoomForSoManyDatagramsOnly() {
    start();
    b.pause(Duration.ofSeconds(1));
    send(5_000);
    run(Duration.ofSeconds(2));
    assertThat(b.process().datagrams).hasSizeBetween(2_000, 3_000);
  }

  @Test
  void aStreamBringsTheReplyAndTheDiallersPortIsNotTheGossipPort() {
    start();
    var outcome = exchange();
    run(Duration.ofMillis(8));
    assertThat(outcome.result()).isEqualTo(ANSWER);
    assertThat(b.process().diallers)
        .singleElement()
        .satisfies(
            from -> {
              assertThat(from.ipText()).isEqualTo("10.0.0.1");
              assertThat(from.port()).isGreaterThan(30_000);
            });
  }

  @Test
  void aStreamToAStoppedHostIsRefusedAndOneAcrossAPartitionTimesOut() {
    a.start();
    var refused = exchange();
    run(Duration.ofSeconds(1));
    assertThat(refused.failure()).hasMessage("stream to 10.0.0.2:7946: connection refused");

    b.start();
    network.partition(List.of(a));
    var lost = exchange();
    run(TIMEOUT.minusNanos(1));
    assertThat(lost.isOver()).isFalse();
    run(Duration.ofNanos(1));
    assertThat(lost.failure()).hasMessage("stream to 10.0.0.2:7946: no reply within 5000 ms");
  }

  @Test
  void aStreamWithoutAnAnswerIsClosed() {
    start();
    b.process().answer = null;
    var outcome = exchange();
    run(Duration.ofSeconds(1));
    assertThat(outcome.failure())
        .hasMessage("stream to 10.0.0.2:7946: the stream was closed without an answer");
  }

  @Test
  void aLossySegmentOfAStreamComesLateButComes() {
    start();
    network.setConditions(NetworkConditions.lan().withLoss(0.3));
    var outcomes = new ArrayList<SimulatedOutcome<byte[]>>();
    for (int i = 0; i < 50; i++) {
      outcomes.add(exchange());
    }
    run(TIMEOUT);
    assertThat(outcomes.stream().filter(SimulatedOutcome::succeeded)).hasSizeGreaterThan(45);
  }

  @Test
  void eachLifeOfAProcessHasAClockOfItsOwnThatRunsAsTimeDoes() {
    start();
    var first = a.process().services.timers();
    long before = first.nowNanos();
    run(Duration.ofSeconds(3));
    assertThat(first.nowNanos() - before).isEqualTo(3_000_000_000L);
    a.crash();
    a.start();
    assertThat(a.process().services.timers().nowNanos()).isNotEqualTo(first.nowNanos());
  }

  @Test
  void aDefectThatTheEngineLogsEndsTheRun() {
    start();
    var log = a.process().services.log();
    assertThatThrownBy(
            () ->
                log.log(
                    io.kserf.swim.Log.Level.ERR,
                    () -> "memberlist: internal error while handling a timer"))
        .isInstanceOf(AssertionError.class)
        .hasMessageContaining("a: [ERR] memberlist: internal error");
  }
}
