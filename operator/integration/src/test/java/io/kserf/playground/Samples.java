package io.kserf.playground;

import static io.kserf.playground.Playground.awaitThat;
import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.binaries.FetchedBinary;
import io.kserf.binaries.Repository;
import java.util.ArrayList;
import java.util.List;

/** Applies the files of deploy/samples, and checks their effects. */
final class Samples {
  private final Playground playground;

  /** {@link #checkMessages}, {@link #checkService} and {@link EventGuide} apply these files. */
  private static final List<String> ON_THE_MAIN_PATH =
      List.of(
          "serfevent.yaml",
          "configuration.yaml",
          "serfquery.yaml",
          "serfservice.yaml",
          "application.yaml",
          "serfhandler.yaml");

  /** These files need the real cluster's kube-proxy and kubelets. */
  private static final List<String> FOR_THE_REAL_CLUSTER =
      List.of(
          "reset-connections.yaml",
          "gray-failures.yaml",
          "combined.yaml",
          "reload-certificate.yaml",
          "reload-prometheus.yaml");

  private final List<String> applied = new ArrayList<>();

  Samples(Playground playground) {
    this.playground = playground;
  }

  void checkMessages() {
    apply("serfevent.yaml", "configuration.yaml", "serfquery.yaml");
    playground.awaitField("serfevent/deploy-v42", "{.status.phase}", "Broadcast");
    playground.awaitField("serfevent/features-1", "{.status.phase}", "Broadcast");
    playground.awaitField(
        "serfquery/load", "{.status.responses[*].payload}", "(?s)(\\s*\\d+\\.\\d+){9}\\s*");
  }

  /** A member that runs HashiCorp's serf joins, becomes an endpoint, and leaves. */
  void checkService() {
    FetchedBinary.SERF.orSkip();
    apply("serfservice.yaml");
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

  /** Checks the remaining files and deletes their objects. Fails if no test covers a file. */
  void checkTheRest() {
    assertThat(apply("serfcluster.yaml")).contains("unchanged");

    apply("serfhealingpolicy.yaml", "report-lost-nodes.yaml", "consul.yaml");
    playground.awaitCondition("serfhealingpolicy/heal", "Ready");
    // There is no Consul here, so the SerfCluster can only report what is missing.
    playground.awaitField(
        "serfcluster/consul", "{.status.conditions[?(@.type=='Ready')].status}", "False");
    playground.shell(
        "cd deploy/samples; kubectl delete -f serfhealingpolicy.yaml -f report-lost-nodes.yaml"
            + " -f consul.yaml");

    // The playground's nodes have no BMCs, so the preflight check can only report what is missing.
    // Connection resets need the permissions for healing and real kubelets: see FailoverIT.
    for (var file : List.of("failover.yaml", "patroni.yaml")) {
      applied.add(file);
      playground.shell(
          "sed '/resetConnections/s/true/false/' deploy/samples/" + file + " | kubectl apply -f -");
    }
    playground.awaitField(
        "serfhealingpolicy/failover",
        "{.status.conditions[?(@.type=='FencingReady')].reason}",
        "PreflightFailed");
    playground.shell("cd deploy/samples; kubectl delete -f failover.yaml -f patroni.yaml");

    applied.addAll(ON_THE_MAIN_PATH);
    applied.addAll(FOR_THE_REAL_CLUSTER);
    assertThat(Repository.path("deploy/samples").toFile().list())
        .containsExactlyInAnyOrderElementsOf(applied);
  }

  private String apply(String... files) {
    applied.addAll(List.of(files));
    return playground.shell(
        "kubectl apply -f deploy/samples/" + String.join(" -f deploy/samples/", files));
  }
}
