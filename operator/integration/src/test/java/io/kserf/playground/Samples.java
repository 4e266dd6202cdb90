package io.kserf.playground;

import static io.kserf.playground.Playground.awaitThat;
import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.binaries.Repository;
import java.util.ArrayList;
import java.util.List;

/** Applies the files of deploy/samples, and checks their effects. */
final class Samples {
  private final Playground playground;

  /**
   * {@link EventGuide} applies the first two files. The others need the real cluster's kube-proxy
   * and kubelets.
   */
  private final List<String> applied =
      new ArrayList<>(
          List.of(
              "application.yaml",
              "serfhandler.yaml",
              "reset-connections.yaml",
              "gray-failures.yaml",
              "reload-prometheus.yaml"));

  Samples(Playground playground) {
    this.playground = playground;
  }

  void applyCheckAndDelete() {
    assertThat(apply("serfcluster.yaml")).contains("unchanged");
    apply("serfevent.yaml", "configuration.yaml", "serfquery.yaml", "serfservice.yaml");
    await("serfevent/deploy-v42", "{.status.phase}", "Broadcast");
    await("serfevent/features-1", "{.status.phase}", "Broadcast");
    await("serfquery/load", "{.status.responses[*].payload}", "(?s)(\\s*\\d+\\.\\d+){9}\\s*");
    aMemberThatJoinsBecomesAnEndpoint();

    apply("serfhealingpolicy.yaml", "report-lost-nodes.yaml", "consul.yaml");
    await("serfhealingpolicy/heal", "{.status.conditions[?(@.type=='Ready')].status}", "True");
    // There is no Consul here, so the SerfCluster can only report what is missing.
    await("serfcluster/consul", "{.status.conditions[?(@.type=='Ready')].status}", "False");
    playground.shell(
        "cd deploy/samples; kubectl delete -f serfhealingpolicy.yaml -f report-lost-nodes.yaml"
            + " -f consul.yaml -f serfservice.yaml");

    // The playground's nodes have no BMCs, so the preflight check can only report what is missing.
    // Connection resets need the permissions for healing and real kubelets: see FailoverIT.
    for (var file : List.of("failover.yaml", "patroni.yaml")) {
      applied.add(file);
      playground.shell(
          "sed '/resetConnections/s/true/false/' deploy/samples/" + file + " | kubectl apply -f -");
    }
    await(
        "serfhealingpolicy/failover",
        "{.status.conditions[?(@.type=='FencingReady')].reason}",
        "PreflightFailed");
    playground.shell("cd deploy/samples; kubectl delete -f failover.yaml -f patroni.yaml");

    assertThat(Repository.path("deploy/samples").toFile().list())
        .containsExactlyInAnyOrderElementsOf(applied);
  }

  private void aMemberThatJoinsBecomesAnEndpoint() {
    String endpoints =
        playground.shell(
            """
            deploy/local/join --serf >"$KSERF_PLAYGROUND/web-1.log" 2>&1 &
            trap 'kill -INT $!; wait' EXIT
            kubectl wait serfservice/web --for=jsonpath='{.status.endpoints.ready}'=1 --timeout=2m
            kubectl get endpointslices -l kubernetes.io/service-name=web
            """);

    assertThat(endpoints).containsPattern("IPv[46] +8080 +[0-9a-f]+[.:]");
    awaitThat("it has left", () -> playground.members("left") == 1);
  }

  private String apply(String... files) {
    applied.addAll(List.of(files));
    return playground.shell(
        "kubectl apply -f deploy/samples/" + String.join(" -f deploy/samples/", files));
  }

  private void await(String object, String jsonPath, String regex) {
    awaitThat(
        object + " " + jsonPath + " matches " + regex,
        () -> playground.kubectl("get", object, "-o", "jsonpath=" + jsonPath).matches(regex));
  }
}
