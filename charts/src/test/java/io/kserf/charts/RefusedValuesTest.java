package io.kserf.charts;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Checks that invalid values are rejected before anything is installed, with a message that
 * explains the fix.
 */
class RefusedValuesTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          operator.replica           | 3           | 'replica' not allowed
          operator.replicas          | 0           | minimum
          operator.replicas          | two         | want integer
          operator.image.pullPolicy  | Sometimes   | 'Always', 'IfNotPresent', 'Never'
          operator.image.repository  | kserf:0.1.0 | put what follows the name into operator.image.tag
          operator.resources.limits.memory | 384 MB | /operator/resources/limits/memory
          watchNamespaces            | team-a      | want array
          cluster.name               | Fleet       | does not match pattern
          healing                    | true        | want object
          healing.policy.sample      | fence       | 'serfhealingpolicy', 'failover'
          healing.policy.sample      | failover    | set healing.enabled=true
          operator.env.KSERF_WATCH_NAMESPACES | team-a | set watchNamespaces, which also determines the roles
          operator.env.KSERF_AGENT_IMAGE      | kserf  | set agent.image
          operator.env.PROXY.value   | x           | missing property 'valueFrom'
          commonLabels.app\\.kubernetes\\.io/name | x   | is set by the chart: choose another
          """)
  void aValueThatCannotWorkIsRefusedWithItsPlaceAndWhatWouldWork(
      String value, String text, String message) {
    assertThatThrownBy(() -> Rendered.with(Map.of(value, text))).hasMessageContaining(message);
  }

  @Test
  void aReloaderWithoutItsRoleIsRefused() {
    assertThatThrownBy(
            () ->
                Rendered.with(
                    Map.of("cluster.create", true, "cluster.spec.reloader.enabled", true)))
        .hasMessageContaining("set reload.enabled=true");
  }

  @Test
  void aMountWithoutItsVolumeIsRefused() {
    assertThatThrownBy(
            () ->
                Rendered.with(
                    Map.of(
                        "operator.volumeMounts[0].name",
                        "ca",
                        "operator.volumeMounts[0].mountPath",
                        "/ca")))
        .hasMessageContaining("names volume ca: add it to operator.volumes");
  }

  @Test
  void aFirstSerfClusterInAnUnwatchedNamespaceIsRefused() {
    assertThatThrownBy(
            () ->
                Rendered.with(
                    Map.of(
                        "cluster.create",
                        true,
                        "cluster.namespace",
                        "clusters",
                        "watchNamespaces[0]",
                        "team-a")))
        .hasMessageContaining(
            "add clusters to watchNamespaces, or set cluster.namespace to one of team-a");
  }
}
