package io.kserf.operator.agents;

import static io.kserf.operator.agents.FakeAgent.alive;
import static io.kserf.operator.agents.FakeAgent.failed;
import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.rpc.protocol.RpcMember;
import io.kserf.rpc.protocol.RpcRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** How the operator follows a member list that is too long to fetch after each event. */
class LargeMemberListTest extends AgentConnectionsFixture {
  @Test
  void inALargeClusterOnlyChangedMembersAreFetched() {
    var a = start("a");
    var members = new ArrayList<>(IntStream.range(0, 300).mapToObj(i -> alive("m" + i)).toList());
    members.add(alive("odd.(name|"));
    a.sees(members.toArray(RpcMember[]::new));
    patientClusterOf(a);
    awaitThat(() -> view().isAlive("odd.(name|"));

    members.set(300, failed("odd.(name|"));
    a.seesChange(List.copyOf(members), members.get(300));
    awaitThat(() -> !view().isAlive("odd.(name|"));
    var forgotten = members.remove(7);
    a.seesChange(List.copyOf(members), forgotten);
    awaitThat(() -> view().of("m7").isEmpty());

    assertThat(view().members()).hasSize(300);
    // One at the start, and one if the subscription is confirmed only after it.
    assertThat(a.requests(RpcRequest.Members.class)).hasSizeLessThanOrEqualTo(2);
  }
}
