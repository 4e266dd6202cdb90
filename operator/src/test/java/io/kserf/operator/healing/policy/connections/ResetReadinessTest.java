package io.kserf.operator.healing.policy.connections;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.connections.sync.WatchedNode;
import io.kserf.healing.Healings;
import io.kserf.rpc.protocol.ResetSync;
import io.kserf.swim.Address;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ResetReadinessTest {
  private static final WatchedNode WATCHED =
      new WatchedNode("a", List.of(Address.parse("10.0.0.1:7946")), List.of(), true);
  private static final ResetSync.Report ABLE = new ResetSync.Report("", Map.of());

  private static ResetReadiness readiness(
      String mode, WatchedNode node, Map<String, ResetSync.Report> reports) {
    return ResetReadiness.of(
        Healings.policy("mode: " + mode),
        List.of(node),
        new SyncClient.Results(new TreeMap<>(reports), new TreeMap<>()),
        true);
  }

  @Test
  void theConditionIsTrueOnlyIfSomeNodeWouldResetConnections() {
    assertThat(readiness("Enforce", WATCHED, Map.of("b", ABLE)).isReady()).isTrue();
    assertThat(
            List.of(
                readiness("Enforce", WATCHED, Map.of()),
                readiness("Enforce", WatchedNode.spared("a"), Map.of("b", ABLE)),
                readiness("Observe", WATCHED, Map.of("b", ABLE))))
        .noneMatch(ResetReadiness::isReady)
        .extracting(ResetReadiness::reason)
        .containsExactly("NotRunning", "NoNodesWatched", "Observing");
  }

  @Test
  void theConditionNamesTheNodesThatWouldRefuseAndTheirReasons() {
    var alone = new ResetSync.Report("no witnesses", Map.of());
    var old = new ResetSync.Report("an old kernel", Map.of());

    assertThat(readiness("Enforce", WATCHED, Map.of("a", ABLE, "b", alone, "c", old, "d", alone)))
        .isEqualTo(
            new ResetReadiness(
                false,
                "CannotReset",
                "3 of 4 nodes would not reset connections: b, d: no witnesses; c: an old kernel"));
  }
}
