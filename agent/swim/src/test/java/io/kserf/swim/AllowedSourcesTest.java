package io.kserf.swim;

import static io.kserf.swim.Instance.address;
import static io.kserf.swim.Instance.alive;
import static io.kserf.swim.Instance.suspect;
import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.swim.membership.JoinTarget;
import io.kserf.swim.runtime.InputErrors;
import io.kserf.swim.table.MemberState;
import io.kserf.swim.wire.Message;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests which sources a member accepts. This member and m2, m3, … have the addresses 10.0.0.N. */
class AllowedSourcesTest {
  private static final Address ELSEWHERE = Address.ipv4(203, 0, 113, 9, 7946);

  private final Instance restricted =
      startedWith(new AllowedSources(List.of(Cidr.parse("10.0.0.0/8")), false));
  private final Instance strict = startedWith(new AllowedSources(List.of(), true));

  private static Instance startedWith(AllowedSources allowedSources) {
    return Instance.started(
        settings -> {
          settings.quiet();
          settings.allowedSources = allowedSources;
        });
  }

  @AfterEach
  void noInternalErrors() {
    assertThat(restricted.telemetry.count(InputErrors.INTERNAL_ERROR)).isZero();
    assertThat(strict.telemetry.count(InputErrors.INTERNAL_ERROR)).isZero();
  }

  private static Message.Ping ping(Address answerTo) {
    return new Message.Ping(7, "self", answerTo.ip(), answerTo.port(), "m2");
  }

  private static Message.PushPull join(boolean join, int number) {
    Message.NodeState entry = entry(Instance.name(number), number, 1);
    return new Message.PushPull(join, List.of(entry), new byte[0]);
  }

  @Test
  void packetsAndStreamsFromOutsideTheAllowedNetworksAreDropped() {
    restricted.receive(ELSEWHERE, alive(2, 1));
    restricted.receive(ELSEWHERE, ping(ELSEWHERE));

    assertThat(restricted.stateOf("m2")).isEqualTo("unknown");
    assertThat(restricted.sent).isEmpty();
    assertThat(restricted.receiveStream(ELSEWHERE, join(true, 2))).isNull();
    assertThat(restricted.telemetry.count("memberlist.dropped.source_rejected")).isEqualTo(3);
    assertThat(restricted.logged("203.0.113.9:7946: the address is not in an allowed network"))
        .isNotEmpty();
  }

  @Test
  void packetsAndStreamsFromTheAllowedNetworksAreAccepted() {
    restricted.receive(address(9), alive(2, 1));

    assertThat(restricted.stateOf("m2")).isEqualTo("alive@1");
    assertThat(restricted.receiveStream(address(3), join(true, 3)))
        .isInstanceOf(Message.PushPull.class);
  }

  @Test
  void aMemberOutsideTheAllowedNetworksIsNeverAdded() {
    restricted.receive(alive("far", ELSEWHERE, 1, Instance.META));

    assertThat(restricted.stateOf("far")).isEqualTo("unknown");
    assertThat(restricted.logged("the member far at 203.0.113.9:7946")).hasSize(1);
  }

  @Test
  void aMemberCannotMoveOutsideTheAllowedNetworks() {
    restricted.receive(alive(2, 1));
    restricted.receive(alive("m2", ELSEWHERE, 5, Instance.META));

    assertThat(restricted.stateOf("m2")).isEqualTo("alive@1");
  }

  @Test
  void anAddressOutsideIsNotJoined() {
    var outcome = new Outcome<Integer>();
    restricted.swim.join(List.of(new JoinTarget("", ELSEWHERE)), () -> {}, outcome);

    assertThat(restricted.exchanges).isEmpty();
    assertThat(outcome.all())
        .singleElement()
        .asString()
        .contains("203.0.113.9:7946: it is not in an allowed network");
  }

  @Test
  void strictSourcesAcceptGossipOnlyFromTheAddressOfAMember() {
    strict.receive(address(2), alive(2, 1));
    assertThat(strict.stateOf("m2")).isEqualTo("unknown");

    strict.receiveStream(address(2), join(true, 2));
    strict.receive(address(9), suspect(2, 1, "m9"));
    assertThat(strict.stateOf("m2")).isEqualTo("alive@1");
    strict.receive(address(2), alive(3, 1));
    assertThat(strict.stateOf("m3")).isEqualTo("alive@1");
    assertThat(strict.telemetry.count("memberlist.dropped.source_rejected")).isEqualTo(2);
  }

  @Test
  void strictSourcesIgnoreThePortAndTheFormOfTheAddress() {
    strict.receiveStream(address(2), join(true, 2));
    byte[] mapped = new byte[16];
    mapped[10] = mapped[11] = (byte) 0xff;
    System.arraycopy(address(2).ip(), 0, mapped, 12, 4);
    strict.receive(Address.of(mapped, 40_000), alive(3, 1));

    assertThat(strict.stateOf("m3")).isEqualTo("alive@1");
  }

  @Test
  void strictSourcesAnswerAPingOnlyAtItsSource() {
    strict.receive(address(9), ping(ELSEWHERE));
    assertThat(strict.sent).isEmpty();

    strict.receive(address(9), ping(address(9)));
    assertThat(strict.sent(Message.Ack.class)).hasSize(1);
  }

  @Test
  void strictSourcesAcceptIndirectPingsOnlyFromMembers() {
    Address target = address(5);
    var request =
        new Message.IndirectPing(
            7, target.ip(), target.port(), "m5", true, address(9).ip(), 7946, "m9");
    strict.receive(address(9), request);

    assertThat(strict.sent).isEmpty();
  }

  @Test
  void strictSourcesAcceptAJoinOnlyFromTheMemberItself() {
    assertThat(strict.receiveStream(address(9), join(true, 2))).isNull();
    assertThat(strict.stateOf("m2")).isEqualTo("unknown");
    assertThat(strict.receiveStream(address(2), join(true, 2))).isNotNull();
  }

  @Test
  void strictSourcesAcceptAPushPullWithoutAJoinOnlyFromMembers() {
    assertThat(strict.receiveStream(address(2), join(false, 2))).isNull();
    strict.receiveStream(address(2), join(true, 2));
    assertThat(strict.receiveStream(address(2), join(false, 3))).isNotNull();
  }

  @Test
  void strictSourcesAcceptAMovedMemberOnlyAtItsNewAddress() {
    strict.receiveStream(address(2), join(true, 2));
    strict.receive(address(2), new Message.Dead(1, "m2", "m2"));
    strict.receiveStream(
        address(3), new Message.PushPull(true, List.of(entry("m2", 3, 2)), new byte[0]));
    assertThat(strict.swim.member("m2").address()).isEqualTo(address(3));

    strict.receive(address(2), alive(4, 1));
    assertThat(strict.stateOf("m4")).isEqualTo("unknown");
    strict.receive(address(3), alive(4, 1));
    assertThat(strict.stateOf("m4")).isEqualTo("alive@1");
  }

  private static Message.NodeState entry(String name, int number, long incarnation) {
    return new Message.NodeState(
        name,
        address(number).ip(),
        7946,
        Instance.META,
        incarnation,
        MemberState.ALIVE.ordinal(),
        Instance.VERSIONS);
  }
}
