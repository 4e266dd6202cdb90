package io.kserf.operator.agents;

import static io.kserf.operator.agents.AgentConnectionsFixture.awaitThat;
import static io.kserf.operator.agents.FakeAgent.alive;
import static io.kserf.operator.agents.FakeAgent.failed;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.operator.common.agents.AgentReport;
import io.kserf.rpc.protocol.RpcRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

@Order(1)
class KeyringClientTest {
  private static final String OLD = "AAAAAAAAAAAAAAAAAAAAAA==";
  private static final String NEW = "AAAAAAAAAAAAAAAAAAAAAQ==";

  private final AtomicInteger changes = new AtomicInteger();
  private final AgentConnections cluster =
      new AgentConnections(AgentConnectionsFixture.PATIENT, changes::incrementAndGet, (_, _) -> {});
  private final List<FakeAgent> agents = new ArrayList<>();

  @AfterEach
  void close() {
    cluster.close();
    agents.forEach(FakeAgent::close);
  }

  @Test
  void anOperationIsExecutedByAllMembersAndTheirKeysAreListedAfterIt() {
    var keys = new FakeKeys();
    keys.start("a", List.of(OLD));
    keys.start("b", List.of(OLD));
    clusterOf(start("a", keys), start("b", keys));
    client().setPollRate(KeyringClient.PollRate.FAST, Instant.EPOCH);
    awaitThat(() -> keyUsage().filter(reply -> reply.allHold(OLD)).isPresent());

    client().setNextOperation(Optional.of(new KeyOperation(KeyOperation.Type.INSTALL, NEW)));
    awaitThat(() -> keyUsage().filter(reply -> reply.allHold(NEW)).isPresent());
    client().setNextOperation(Optional.of(new KeyOperation(KeyOperation.Type.USE, NEW)));
    awaitThat(() -> keyUsage().filter(reply -> reply.allUse(NEW)).isPresent());
    client().setNextOperation(Optional.of(new KeyOperation(KeyOperation.Type.REMOVE, OLD)));

    awaitThat(() -> keyUsage().filter(reply -> reply.holders(OLD) == 0).isPresent());
    assertThat(keys.of("a")).containsExactly(NEW);
    assertThat(keyUsage().orElseThrow().nodes()).isEqualTo(2);
    assertThat(changes.get()).isPositive();
  }

  @Test
  void aRefusalIsReportedWithTheMembersMessage() {
    var keys = new FakeKeys();
    keys.start("a", List.of(OLD));
    clusterOf(start("a", keys));
    client().setPollRate(KeyringClient.PollRate.FAST, Instant.EPOCH);
    awaitThat(() -> keyUsage().isPresent());
    keys.refuses("a", "no room");

    client().setNextOperation(Optional.of(new KeyOperation(KeyOperation.Type.USE, OLD)));

    awaitThat(() -> client().observation().lastFailure().isPresent());
    assertThat(client().observation().lastFailure().orElseThrow().result().errorSummary())
        .isEqualTo("a reports: no room");
  }

  @Test
  void keysAreListedAgainWhenMembersHaveChanged() {
    var keys = new FakeKeys();
    keys.start("a", List.of(OLD));
    clusterOf(start("a", keys));
    client().setPollRate(KeyringClient.PollRate.SLOW, Instant.EPOCH);
    awaitThat(() -> keyUsage().isPresent());
    keys.start("b", List.of(NEW));

    client().setPollRate(KeyringClient.PollRate.SLOW, Instant.EPOCH.plusSeconds(1));

    awaitThat(() -> keyUsage().orElseThrow().someLack(OLD));
  }

  @Test
  void eachPartitionOfAClusterGetsTheRequests() {
    var one = new FakeKeys();
    one.start("a", List.of(NEW));
    var other = new FakeKeys();
    other.start("b", List.of(OLD));
    var a = start("a", one);
    var b = start("b", other);
    a.sees(alive("a"), failed("b"));
    b.sees(failed("a"), alive("b"));
    clusterOf(a, b);
    client().setPollRate(KeyringClient.PollRate.FAST, Instant.EPOCH);

    awaitThat(() -> keyUsage().filter(reply -> reply.nodes() == 2).isPresent());
    client().setNextOperation(Optional.of(new KeyOperation(KeyOperation.Type.INSTALL, NEW)));

    awaitThat(() -> keyUsage().filter(reply -> reply.allHold(NEW)).isPresent());
    assertThat(other.of("b")).containsExactly(OLD, NEW);
  }

  @Test
  void withoutKeysNoAgentGetsKeyRequests() {
    var a = start("a", new FakeKeys());
    clusterOf(a);
    awaitThat(() -> cluster.reports().stream().allMatch(AgentReport::answers));
    client().setPollRate(KeyringClient.PollRate.OFF, Instant.EPOCH);
    client().setNextOperation(Optional.of(new KeyOperation(KeyOperation.Type.USE, OLD)));

    await()
        .during(Duration.ofSeconds(2))
        .until(
            () ->
                a.requests(RpcRequest.ListKeys.class).isEmpty()
                    && a.requests(RpcRequest.UseKey.class).isEmpty());
  }

  @Test
  void toStringOfOperationsAndResultsContainsNoKey() {
    var keys = new FakeKeys();
    keys.start("a", List.of(OLD));
    clusterOf(start("a", keys));
    client().setPollRate(KeyringClient.PollRate.FAST, Instant.EPOCH);
    awaitThat(() -> keyUsage().isPresent());

    assertThat(client().observation().toString()).doesNotContain(OLD).contains("hidden");
    assertThat(new KeyOperation(KeyOperation.Type.INSTALL, OLD).toString()).doesNotContain(OLD);
    assertThat(new KeyOperation(KeyOperation.Type.REMOVE, OLD).toString()).doesNotContain(OLD);
  }

  private KeyringClient client() {
    return cluster.keyringClient();
  }

  private Optional<KeyOperationResult> keyUsage() {
    return client().observation().keyUsage();
  }

  private FakeAgent start(String name, FakeKeys keys) {
    var agent = FakeAgent.start(name, "token");
    agent.sees(alive("a"), alive("b"));
    agent.usesKeyrings(keys);
    agents.add(agent);
    return agent;
  }

  private void clusterOf(FakeAgent... agents) {
    cluster.update(
        Arrays.stream(agents).map(FakeAgent::agent).toList(),
        Map.of(),
        FakeAgent.credentials("token"));
  }
}
