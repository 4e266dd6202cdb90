package io.kserf.operator.agents.connection;

import static io.kserf.operator.agents.FakeAgent.alive;
import static io.kserf.operator.agents.FakeAgent.failed;
import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.binaries.Patience;
import io.kserf.operator.agents.FakeAgent;
import io.kserf.rpc.RpcClient;
import io.kserf.rpc.RpcOptions;
import io.kserf.rpc.protocol.RpcRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class MemberListFetcherTest {
  private static final Duration REFRESH = Duration.ofSeconds(10);

  private final AtomicLong now = new AtomicLong();
  private final MemberListFetcher fetcher = new MemberListFetcher("a", REFRESH, now::get);

  @Test
  void inALargeClusterALostEventHidesNeitherAFailureNorARecovery() {
    var members = new ArrayList<>(IntStream.range(0, 5_000).mapToObj(i -> alive("m" + i)).toList());
    try (var agent = FakeAgent.start("a", "token");
        var client = connect(agent)) {
      agent.seesWithoutEvent(members);
      var view = fetcher.fetch(client, Optional.empty());

      members.set(7, failed("m7"));
      agent.seesWithoutEvent(members);
      now.addAndGet(REFRESH.toNanos());
      view = fetcher.fetch(client, Optional.of(view));
      assertThat(view.isAlive("m7")).isFalse();

      members.set(7, alive("m7"));
      agent.seesWithoutEvent(members);
      now.addAndGet(REFRESH.toNanos());
      view = fetcher.fetch(client, Optional.of(view));
      assertThat(view.isAlive("m7")).isTrue();

      assertThat(agent.requests(RpcRequest.Members.class)).hasSize(1);
    }
  }

  private static RpcClient connect(FakeAgent agent) {
    return RpcClient.connect(
        RpcOptions.of(agent.address())
            .withAuthKey("token")
            .withTimeouts(Patience.DEADLINE, Patience.DEADLINE));
  }
}
