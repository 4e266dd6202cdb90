package io.kserf.cli.ui;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.cli.ScriptedAgent;
import io.kserf.rpc.RpcOptions;
import io.kserf.rpc.protocol.RpcEncoder;
import io.kserf.rpc.protocol.RpcRequest;
import io.kserf.rpc.protocol.RpcResponse;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class AgentLogTest {
  /** Nepal's time zone, which is not a whole number of hours from UTC. */
  private static final DateTimeFormatter AGENTS_TIME =
      DateTimeFormatter.ofPattern("yyyy/MM/dd HH:mm:ss ")
          .withZone(ZoneOffset.ofHoursMinutes(5, 45));

  @Test
  void eventsHaveTheirTimeInWhateverZoneTheAgentIs() {
    Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
    Instant before = now.minus(2, ChronoUnit.HOURS);
    List<String> log =
        List.of(
            AGENTS_TIME.format(before) + "[INFO] serf: EventMemberUnreachable: web1 10.0.0.1",
            AGENTS_TIME.format(before) + "[INFO] serf: EventMemberFailed: web1 10.0.0.1",
            AGENTS_TIME.format(before) + "[INFO] serf: EventMemberLeave (forced): web2 10.0.0.2",
            AGENTS_TIME.format(before) + "[INFO] serf: EventMemberJoin: name with blanks 10.0.0.3",
            AGENTS_TIME.format(before) + "[INFO] serf: EventMemberUpdate: name with blanks",
            AGENTS_TIME.format(before) + "[INFO] agent: Received event: user-event: deploy",
            AGENTS_TIME.format(before) + "[INFO] serf: Received use-key query",
            AGENTS_TIME.format(before) + "[INFO] serf: attempting reconnect to web1 10.0.0.1:7946",
            AGENTS_TIME.format(now) + "[INFO] agent.ipc: Accepted client: 127.0.0.1:50000");
    var agentLog = new AgentLog(_ -> {});
    log.forEach(agentLog::onLine);

    String time = before.toString();
    assertThat(agentLog.readPast(now))
        .containsExactly(
            Map.of("time", time, "event", "member-unreachable", "members", List.of("web1")),
            Map.of("time", time, "event", "member-failed", "members", List.of("web1")),
            Map.of("time", time, "event", "member-leave", "members", List.of("web2")),
            Map.of("time", time, "event", "member-join", "members", List.of("name with blanks")),
            Map.of("time", time, "event", "member-update", "members", List.of("name with blanks")),
            Map.of("time", time, "event", "user", "name", "deploy", "payload", ""),
            Map.of("time", time, "event", "query", "name", "_serf_use-key", "payload", ""));
  }

  /** The line counts as a past event, unless a busy machine delays it. */
  @Test
  void aKeyChangeInTheAgentsLogIsReportedOnce() throws IOException {
    String line = AGENTS_TIME.format(Instant.now()) + "[INFO] serf: Received use-key query";
    var later = new AtomicInteger();
    try (var agent =
            new ScriptedAgent(
                (call, out) -> {
                  out.write(RpcEncoder.response(call.seq(), ""));
                  if (call.request() instanceof RpcRequest.Monitor) {
                    out.write(RpcEncoder.response(call.seq(), "", new RpcResponse.LogLine(line)));
                  }
                });
        var connection = RemoteAgent.connect(RpcOptions.of(agent.address()))) {
      int past = connection.onEvent(_ -> later.incrementAndGet()).size();

      await().untilAsserted(() -> assertThat(past + later.get()).isOne());
    }
  }

  private static List<Map<String, Object>> eventsOf(ScriptedAgent agent) {
    try (var connection = RemoteAgent.connect(RpcOptions.of(agent.address()))) {
      return connection.onEvent(_ -> {});
    }
  }

  @Test
  void withoutThePermissionToReadTheLogThereAreNone() throws IOException {
    try (var agent =
        new ScriptedAgent(
            (call, out) ->
                out.write(
                    RpcEncoder.response(
                        call.seq(),
                        call.request() instanceof RpcRequest.Monitor
                            ? "Permission denied"
                            : "")))) {
      assertThat(eventsOf(agent)).isEmpty();
    }
  }
}
