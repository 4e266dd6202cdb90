package io.kserf.cli.ui;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.cli.kubectl.Kubectl;
import io.kserf.cli.kubectl.ResourceWatch;
import io.kserf.cli.ui.ClusterState.SerfClusterView;
import io.kserf.daemon.ProgramFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests API server faults with a fake kubectl. The playground's test uses a real API server. */
@DisabledOnOs(OS.WINDOWS)
@Timeout(60)
class OperatorFollowerTest {
  private static final String CLUSTER =
      "echo '{\"type\":\"%s\",\"object\":{\"metadata\":{\"namespace\":\"ns\",\"name\":\"%s\",\"resourceVersion\":\"%s\"}}}'";

  @TempDir Path folder;
  private final ClusterFeed feed = new ClusterFeed();

  /**
   * Each line of {@code cases} is a branch of a shell case statement that matches kubectl's
   * arguments.
   */
  private OperatorFollower follow(String cases) throws IOException {
    Path kubectl =
        ProgramFile.write(
            folder.resolve("kubectl"),
            """
            #!/bin/sh
            case "$*" in
            %s
            *) exec sleep 50 ;;
            esac
            """
                .formatted(cases));
    return OperatorFollower.start(new Kubectl(kubectl.toString(), List.of()), "ns", "fleet", feed);
  }

  private static String cluster(String type, String name, int version) {
    return CLUSTER.formatted(type, name, version);
  }

  private SerfClusterView view() {
    return feed.state()
        .kubernetes()
        .orElse(
            new SerfClusterView(
                "", "", List.of(), List.of(), List.of(), List.of(), List.of(), List.of()));
  }

  private List<String> clusters() {
    return view().clusters().stream()
        .map(object -> String.valueOf(ResourceWatch.object(object.get("metadata")).get("name")))
        .toList();
  }

  @Test
  void aUserWhoMayReadOneNamespaceSeesItsClusters() throws IOException {
    try (var _ =
        follow(
            """
            */v1alpha1/serfclusters*) echo 'Error from server (Forbidden): not there' >&2; exit 1 ;;
            */v1alpha1/namespaces/ns/serfclusters*) %s; exec sleep 50 ;;
            *serfhealingpolicies*) echo 'Error from server (Forbidden): not these' >&2; exit 1 ;;"""
                .formatted(cluster("ADDED", "fleet", 1)))) {
      await().until(() -> clusters().equals(List.of("fleet")) && !view().problems().isEmpty());
      assertThat(view().problems())
          .singleElement(InstanceOfAssertFactories.map(String.class, Object.class))
          .containsEntry("resource", "SerfHealingPolicies")
          .containsEntry("reason", "Error from server (Forbidden): not these");
    }
  }

  @Test
  void healingsAndTheirEventsAreReportedWithoutTheCopiesOnTheNode() throws IOException {
    String event =
        """
        echo '{"type":"ADDED","object":{"metadata":{"uid":"%s"},"reason":"HealingStarted",\
        "eventTime":"2026-05-04T10:14:16Z","involvedObject":{"kind":"%1$s","name":"%s"}}}'""";
    try (var _ =
        follow(
            """
            */serfhealings*) %s; exec sleep 50 ;;
            */events*) %s; %s; exec sleep 50 ;;"""
                .formatted(
                    cluster("ADDED", "web8-1f3a9c", 1),
                    event.formatted("Node", "web8"),
                    event.formatted("SerfHealing", "web8-1f3a9c")))) {
      await().until(() -> view().healings().size() == 1 && !feed.state().events().isEmpty());

      assertThat(feed.state().events())
          .singleElement(InstanceOfAssertFactories.map(String.class, Object.class))
          .containsEntry("healing", "web8-1f3a9c");
    }
  }

  @Test
  void onlySerfEventsForThisClusterAreReported() throws IOException {
    String event =
        """
        echo '{"type":"ADDED","object":{"metadata":{"namespace":"%s","name":"%s"},\
        "spec":{"clusterRef":{%s"name":"fleet"}}}}'""";
    try (var _ =
        follow(
            "*/serfevents*) %s; %s; %s; exec sleep 50 ;;"
                .formatted(
                    event.formatted("shop", "foreign", ""),
                    event.formatted("ns", "local", ""),
                    event.formatted("shop", "remote", "\"namespace\":\"ns\",")))) {
      await().until(() -> view().serfEvents().toString().contains("remote"));
      assertThat(view().serfEvents()).hasSize(2).asString().doesNotContain("foreign");
    }
  }

  @Test
  void aWatchThatEndsContinuesAtTheLastVersionAndBeginsAnewIfThatIsTooOld() throws IOException {
    try (var _ =
        follow(
            """
            *serfclusters*resourceVersion=7) %s ;;
            *serfclusters*resourceVersion=8) echo '{"type":"ERROR","object":{"code":410}}'; touch %s/expired ;;
            *serfclusters*) if [ -e %s/expired ]; then %s; exec sleep 50; else %s; %s; fi ;;"""
                .formatted(
                    cluster("DELETED", "a", 8),
                    folder,
                    folder,
                    cluster("ADDED", "c", 9),
                    cluster("ADDED", "a", 6),
                    cluster("ADDED", "b", 7)))) {
      await().until(() -> clusters().equals(List.of("c")));
    }
  }
}
