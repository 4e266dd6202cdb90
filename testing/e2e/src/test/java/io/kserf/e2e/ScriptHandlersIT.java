package io.kserf.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.readiness.Readiness;
import io.kserf.binaries.Repository;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A mounted program answers a query in the stock image, as docs/guides/run-scripts.md shows. */
@ExtendWith(OnCluster.class)
@Order(13)
final class ScriptHandlersIT {
  @Test
  void aProgramFromAConfigMapAnswersWithAVariableOfThePodTemplate(Fleet fleet) {
    var guide = Repository.read(Repository.path("docs/guides/run-scripts.md"));
    fleet.kubectl("create", "configmap", "handlers", "--from-file=/usr/bin/printenv");
    fleet.patch("serfcluster/fleet", guide.replaceFirst("(?s).*--patch '([^']*)'.*", "$1"));
    fleet.times.until(
        "pod template set: all agents replaced",
        () ->
            fleet.agents().stream()
                        .filter(
                            pod ->
                                Readiness.isPodReady(pod)
                                    && pod.getSpec().toString().contains("RACK"))
                        .count()
                    == fleet.nodes().size()
                && fleet.isSettled());

    fleet
        .api
        .resource(
            """
    apiVersion: kserf.io/v1alpha1
    kind: SerfQuery
    metadata: {name: rack, namespace: kserf-system}
    spec: {clusterRef: {name: fleet}, name: rack, timeout: 20s}
    """)
        .create();

    fleet.kubectl("wait", "--for=condition=Ready", "serfquery/rack");
    assertThat(
            fleet
                .kubectl("get", "serfquery/rack", "-o=jsonpath={.status.responses[*].payload}")
                .split("\\s+"))
        .hasSameSizeAs(fleet.nodes())
        .containsOnly("r12");
  }
}
