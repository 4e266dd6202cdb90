package io.kserf.e2e;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The agent's image has no shell, so the SerfCluster reports that scripts cannot run. */
@ExtendWith(OnCluster.class)
@Order(13)
final class ScriptHandlersIT {
  private final Fleet fleet;

  ScriptHandlersIT(Fleet fleet) {
    this.fleet = fleet;
  }

  @AfterEach
  void removeTheScript() {
    fleet.patch("serfcluster/fleet", "spec: {agent: {handlers: null}}");
    fleet.times.until("script removed: all well", () -> !reportsScripts() && fleet.isSettled());
  }

  @Test
  void scriptsAreReportedAsUnusable() {
    fleet.patch("serfcluster/fleet", "spec: {agent: {handlers: ['user=echo hello']}}");

    fleet.times.until("script added: ScriptsUnusable", this::reportsScripts);
  }

  private boolean reportsScripts() {
    return fleet
        .status()
        .condition("Degraded")
        .filter(degraded -> degraded.isTrue() && degraded.reason().equals("ScriptsUnusable"))
        .isPresent();
  }
}
