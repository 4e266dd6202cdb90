package io.kserf.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.daemon.Loopback;
import io.kserf.daemon.http.MetricsPage;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the metrics that a running agent serves at /metrics. */
@Tag("full")
class ServedMetricsIT {
  private static final String IP = Loopback.address(71);
  private static final String OTHER = Loopback.address(72);

  @TempDir Path directory;

  private static String scrape() throws IOException, InterruptedException {
    try (var http = HttpClient.newHttpClient()) {
      var uri = URI.create("http://" + IP + ":9746/metrics");
      return http.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString())
          .body();
    }
  }

  @Test
  void theGuideShowsEveryMetricThatAnAgentServesAndNoOther()
      throws IOException, InterruptedException {
    try (var agent = AgentProcess.agent(directory, "seen", IP, "-http-addr=" + IP + ":9746")) {
      agent.awaitRunning();
      assertThat(MetricsPage.rows().stream().map(MetricsPage.Row::served))
          .containsExactlyInAnyOrderElementsOf(MetricsPage.served(scrape()));
    }
  }

  @Test
  void pausesOfTheCollectorAreServed() throws IOException {
    try (var agent = AgentProcess.agent(directory, "seen", IP, "-http-addr=" + IP + ":9746")) {
      agent.awaitRunning();
      // Each scrape allocates, so a collection follows.
      await()
          .pollDelay(Duration.ZERO)
          .pollInterval(Duration.ofMillis(10))
          .untilAsserted(
              () -> assertThat(scrape()).containsPattern("jvm_gc_pause_seconds_count\\{.*} [1-9]"));
    }
  }

  @Test
  void aFailureAHandlerAndAnRpcClientAreCounted() throws IOException, InterruptedException {
    try (var agent =
        AgentProcess.agent(
            directory,
            "seen",
            IP,
            "-profile=fast",
            "-http-addr=" + IP + ":9746",
            "-event-handler=member-failed=exit 3")) {
      agent.awaitRunning();
      try (var other =
              AgentProcess.agent(
                  directory,
                  "other",
                  OTHER,
                  "-retry-join=" + IP,
                  "-retry-interval=1s",
                  "-profile=fast");
          var monitor = AgentProcess.kserf(directory, "monitor", "-rpc-addr=" + IP + ":7373")) {
        agent.awaitLine("EventMemberJoin: other");
        monitor.awaitLine("agent: ");
        other.signal("KILL");
        agent.awaitLine("Error invoking script 'exit 3': exit status 3");
        // On a busy host the member may have failed for a moment before, too.
        await()
            .pollDelay(Duration.ZERO)
            .untilAsserted(
                () ->
                    assertThat(scrape())
                        .contains("serf_agent_members{status=\"failed\"} 1.0")
                        .containsPattern("serf_agent_member_detection_seconds_count [1-9]")
                        .containsPattern(
                            "serf_agent_member_detection_seconds_bucket\\{le=\"60.0\"\\} [1-9]")
                        .containsPattern("serf_agent_handler_failures_total [1-9]")
                        .containsPattern("serf_agent_invoke_seconds_count [1-9]")
                        .contains("serf_agent_ipc_connections 1.0"));
      }
    }
  }
}
