package io.kserf.operator.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.operator.fixtures.ClusterFixture;
import io.kserf.operator.kube.ApiServer;
import io.kserf.operator.kube.SharedApiServer;
import java.util.Set;
import java.util.StringJoiner;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The chart's pre-delete hook runs with the operator's permissions. */
@ExtendWith(SharedApiServer.class)
@Tag("full")
class UninstallCheckIT {
  @Test
  void itRefusesUntilItsCommandsHaveRunAndIgnoresOtherReleases(ApiServer api) {
    try (var own = new ClusterFixture(api, "uninstalled");
        var other = new ClusterFixture(api, "still-installed")) {
      for (var fixture : new ClusterFixture[] {own, other}) {
        fixture.cluster("");
        fixture.policy("heal", "steps: [{cordon: {}}]");
      }

      var refusal = check(own, 1);

      assertThat(refusal).contains("To keep Kserf, run: helm rollback kserf 1");
      var commands = refusal.lines().map(String::strip).filter(it -> it.startsWith("kubectl"));
      assertThat(commands)
          .containsExactly(
              "kubectl delete serfhealingpolicies " + own.policyName("heal"),
              "kubectl delete --namespace %s serfclusters fleet".formatted(own.namespace))
          .allSatisfy(command -> api.kubectl(command.replace("kubectl ", "").split(" ")));
      check(own, 0);
    }
  }

  private static String check(ClusterFixture fixture, int exitCode) {
    try (var client = fixture.api.newOperatorClient()) {
      var output = new StringJoiner("\n");
      var check = new UninstallCheck(client, Set.of(fixture.namespace));
      assertThat(check.run("helm rollback kserf 1", output::add))
          .as("%s", output)
          .isEqualTo(exitCode);
      return output.toString();
    }
  }
}
