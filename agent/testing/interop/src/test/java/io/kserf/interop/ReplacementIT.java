package io.kserf.interop;

import static io.kserf.interop.MixedCluster.SOON;
import static io.kserf.interop.MixedCluster.awaitAllAlive;
import static io.kserf.interop.MixedCluster.awaitAnswers;
import static io.kserf.interop.MixedCluster.awaitStatus;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.interop.Hosts.Side;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * An agent that is bound to every address of its host is replaced by one of the other kind: for the
 * cluster it is the same member.
 */
@Order(4)
@ParameterizedClass(name = "{0} is replaced")
@EnumSource(
    value = Binary.class,
    names = {"SERF", "KSERF"})
@Tag("full")
class ReplacementIT {
  @RegisterExtension final Hosts hosts = new Hosts();
  @RegisterExtension final MixedCluster cluster = new MixedCluster();

  @Parameter Binary kind;

  private AgentPeer theirs;
  private AgentPeer ours;
  private AgentPeer member;

  @BeforeEach
  void startAClusterOfThree() {
    cluster.encryptWith(MixedCluster.KEY);
    cluster.inProfile("lan");
    // The replaced member logs this about its previous run.
    cluster.expectComplaint("member: .*Refuting an alive message");
    HostAddress first = hosts.host(Side.LEFT);
    theirs = cluster.agent("theirs", first, Binary.SERF, "-advertise=" + first.address());
    ours = cluster.agent("ours", hosts.host(Side.LEFT), Binary.KSERF);
    member = cluster.agent("member", hosts.host(Side.LEFT), kind);
    ours.join(theirs);
    member.join(ours);
    awaitAllAlive(theirs, ours, member);
    assertThat(theirs.sees(ours).orElseThrow().address()).isEqualTo("10.77.0.2:7946");
    assertThat(ours.sees(theirs).orElseThrow().address()).isEqualTo("10.77.0.1:7946");
  }

  @Test
  void anAgentThatReplacesAnotherIsTheSameMemberBeforeAndAfterTheFailureIsNoticed() {
    member.kill();
    awaitStatus(theirs, member, "failed");
    awaitStatus(ours, member, "failed");
    Binary other = kind == Binary.SERF ? Binary.KSERF : Binary.SERF;
    AgentPeer second = replace(member, other, "second");

    second.kill();
    replace(second, kind, "third");
  }

  private AgentPeer replace(AgentPeer former, Binary by, String run) {
    AgentPeer successor =
        cluster.successor(former, by, "-tag=run=" + run, "-retry-join=" + theirs.address());

    for (Peer observer : List.of(theirs, ours, successor)) {
      await("the %s run of the member is known to %s".formatted(run, observer.name()))
          .atMost(SOON)
          .untilAsserted(
              () ->
                  assertThat(observer.sees(member).orElseThrow().tags()).containsEntry("run", run));
    }
    awaitAllAlive(theirs, ours, successor);
    for (Peer peer : List.of(theirs, ours, successor)) {
      assertThat(peer.members()).as("members at %s", peer.name()).hasSize(3);
      assertThat(peer.log()).as("log of %s", peer.name()).noneMatch(MixedCluster::isAboutAConflict);
    }
    awaitAnswers(
        ours::ask, answers -> assertThat(answers).containsOnlyKeys("theirs", "ours", "member"));
    return successor;
  }
}
