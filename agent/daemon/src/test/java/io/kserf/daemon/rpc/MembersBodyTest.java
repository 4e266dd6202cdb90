package io.kserf.daemon.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.rpc.protocol.RpcEncoder;
import io.kserf.rpc.protocol.RpcResponse;
import io.kserf.serf.FailureCause;
import io.kserf.serf.MemberStatus;
import io.kserf.serf.SerfMember;
import io.kserf.swim.Address;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MembersBodyTest {
  private final MembersBody body = new MembersBody();

  private static List<SerfMember> members(String role) {
    return List.of(
        new SerfMember(
            "web1",
            Address.ipv4(10, 0, 0, 1, 7946),
            Map.of("role", role),
            MemberStatus.ALIVE,
            FailureCause.UNKNOWN,
            new SerfMember.Versions(1, 5, 2, 2, 5, 4)));
  }

  @Test
  void anAnswerWithTheEncodedBodyEqualsOneWithTheMembers() {
    List<SerfMember> members = members("web");
    var list = new RpcResponse.MemberList(RpcMembers.of(members));
    assertThat(RpcEncoder.response(300, "", body.of(members)))
        .isEqualTo(RpcEncoder.response(300, "", list));
  }

  @Test
  void theSameListIsEncodedOnceAndAnotherOneAnew() {
    List<SerfMember> before = members("web");
    byte[] encoded = body.of(before);
    assertThat(body.of(before)).isSameAs(encoded);
    assertThat(body.of(members("db"))).isNotEqualTo(encoded);
    assertThat(body.of(before)).isEqualTo(encoded);
  }
}
