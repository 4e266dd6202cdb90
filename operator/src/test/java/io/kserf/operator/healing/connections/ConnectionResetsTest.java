package io.kserf.operator.healing.connections;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.connections.sync.SyncReport;
import io.kserf.connections.sync.WatchedNode;
import io.kserf.operator.healing.Healings;
import io.kserf.operator.healing.connections.ConnectionResets.Readiness;
import io.kserf.swim.Address;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class ConnectionResetsTest {
  private static final WatchedNode WATCHED =
      new WatchedNode("a", List.of(Address.parse("10.0.0.1:7946")), List.of());
  private static final SyncReport ABLE = new SyncReport("", null, Map.of());

  private static Readiness readiness(
      String mode, WatchedNode node, Map<String, SyncReport> reports) {
    return ConnectionResets.readinessOf(
        Healings.policy("mode: " + mode),
        List.of(node),
        new TreeSet<>(reports.keySet()),
        reports,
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
        .noneMatch(Readiness::isReady)
        .extracting(Readiness::reason)
        .containsExactly("NotRunning", "NoNodesWatched", "Observing");
  }

  @Test
  void theConditionNamesTheNodesThatWouldRefuseAndTheirReasons() {
    var alone = new SyncReport("", "no witnesses", Map.of());
    var old = new SyncReport("", "an old kernel", Map.of());

    assertThat(readiness("Enforce", WATCHED, Map.of("a", ABLE, "b", alone, "c", old, "d", alone)))
        .isEqualTo(
            new Readiness(
                false,
                "CannotReset",
                "3 of 4 nodes would not reset connections: b, d: no witnesses; c: an old kernel"));
  }
}
