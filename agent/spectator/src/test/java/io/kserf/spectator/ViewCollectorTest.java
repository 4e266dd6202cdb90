package io.kserf.spectator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.node.Serf;
import io.kserf.serf.MemberStatus;
import io.kserf.serf.SerfMember;
import io.kserf.swim.Keyring;
import io.kserf.swim.wire.Message;
import io.kserf.swim.wire.StreamCodec;
import io.kserf.swim.wire.StreamRole;
import java.security.SecureRandom;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

@Timeout(60)
class ViewCollectorTest {
  private static final String A = "127.84.31.1:" + LoopbackMembers.PORT;
  private static final String B = "127.84.31.2:" + LoopbackMembers.PORT;

  @RegisterExtension final LoopbackMembers cluster = new LoopbackMembers();

  @Test
  void seedsThatDoNotAnswerAreNamed() throws InterruptedException {
    cluster.start("a", config -> config.bind(A));
    var comparison = new ViewCollector(SpectatorConfig.of(List.of(A, B, "no.such.host.invalid")));

    var silent = comparison.compare().silent();

    assertThat(silent).containsOnlyKeys(B, "no.such.host.invalid");
    assertThat(silent.get(B)).contains("connection refused");
  }

  @Test
  void anInvalidAddressIsNamed() throws Exception {
    cluster.fakePeer(
        "127.84.31.1", _ -> state(node("a", new byte[] {127, 84, 31, 1}), node("b", new byte[5])));

    var comparison = compareAsMemberlist();

    assertThat(comparison.silent()).containsOnlyKeys("b");
    assertThat(comparison.silent().get("b")).contains("invalid address");
  }

  @Test
  void aMemberOnGrafanasTransportIsRead() throws Exception {
    byte[] state = state(node("a", new byte[] {127, 84, 31, 1}));
    cluster.fakePeer("127.84.31.1", request -> request[0] == 2 ? state : new byte[0]);

    assertThat(compareAsMemberlist().lines()).containsExactly("a sees 1 member alive");
  }

  private static ViewComparison compareAsMemberlist() throws InterruptedException {
    return new ViewCollector(SpectatorConfig.of(List.of(A)).withSystem(GossipSystem.MEMBERLIST))
        .compare();
  }

  private static Message.NodeState node(String name, byte[] ip) {
    return new Message.NodeState(name, ip, LoopbackMembers.PORT, null, 1, 0, null);
  }

  private static byte[] state(Message.NodeState... nodes) {
    return new StreamCodec("", false, Keyring.disabled(), new SecureRandom())
        .encode(new Message.PushPull(false, List.of(nodes), new byte[0]), StreamRole.SERVER);
  }

  @Test
  void anAgentExpectsNoAnswerOfMembersThatAreGone() throws InterruptedException {
    Serf a = cluster.start("a", config -> config.bind(A));
    Serf b = cluster.start("b", config -> config.bind(B));
    b.join(List.of(A), true);
    b.leave();
    b.close();
    await()
        .until(
            () -> a.members().stream().map(SerfMember::status).anyMatch(MemberStatus.LEFT::equals));

    var comparison = new ViewCollector(SpectatorConfig.of(a)).compare();

    assertThat(comparison.lines()).containsExactly("a sees 1 member alive");
    assertThat(comparison.silent()).isEmpty();
  }
}
