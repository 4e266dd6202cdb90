package io.kserf.interop;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.binaries.FetchedBinary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Both agents refuse the same configurations with the same messages, after the same warnings. */
@Timeout(120)
@Execution(ExecutionMode.SAME_THREAD)
class SameRefusalsIT {
  /** Some cases bind before they fail, so a concurrent build needs a different address. */
  private static final String IP = ip(ProcessHandle.current().pid());

  @TempDir Path folder;

  /** The first use of serf builds it, which must not count towards the timeout of a test. */
  @BeforeAll
  static void fetchSerf() {
    FetchedBinary.SERF.find();
  }

  private static String ip(long pid) {
    return "127.98.%d.%d".formatted(pid / 250 % 250, 1 + pid % 250);
  }

  private static String outputOf(Binary agent, List<String> words) {
    var all = new ArrayList<>(List.of("agent", "-node=x"));
    all.addAll(List.of("-bind=" + IP, "-rpc-addr=" + IP + ":7373"));
    all.addAll(words);
    var result = agent.run(Map.of(), all);
    return result.output().stripTrailing() + "\nexit code " + result.exitCode();
  }

  private void assertSame(String... words) {
    List<String> all = List.of(words);
    assertThat(outputOf(Binary.KSERF, all))
        .isEqualTo(outputOf(Binary.SERF, all))
        .contains("exit code 1");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'nope': 1, 'Bogus': 2}",
        "{'node_name': 5, 'tags': [1], 'start_join': 'x', 'leave_on_terminate': 'yes',"
            + " 'protocol': '5', 'retry_interval': 5}",
        "{'tags': {'a': 1}, 'start_join': [1], 'nope': true}",
        "{'mdns': {'nope': 1}}",
        "{'mdns': 5}",
        "{'mdns': {'interface': 'nosuch'}}",
        "[1, 2]",
        "'x'",
        "5",
        "true",
        "",
        "{'node_name': ",
        "{'NODE_NAME': 'x', 'Profile': 'mars'}",
        "{'node_name': null, 'profile': 'mars'}",
        "{'profile': 'mars', 'profile': 'venus'} garbage",
        "{'protocol': 9.0}",
        "{'protocol': 1}",
        "{'user_event_size_limit': 10000}",
        "{'log_level': 'loud'}",
        "{'reconnect_interval': '5'}",
        "{'retry_interval': '1x'}",
        "{'broadcast_timeout': '5 s'}",
        "{'tombstone_timeout': 'h'}",
        "{'tombstone_timeout': '', 'profile': 'mars'}",
        "{'enable_syslog': true, 'syslog_facility': 'nosuch'}",
      })
  void aFileIsRefusedWithTheSameMessage(String json) throws IOException {
    Path file = Files.writeString(folder.resolve("bad.json"), json.replace('\'', '"'));
    assertSame("-config-file=" + file);
    assertSame("-config-dir=" + folder);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "-config-file=missing.json",
        "-config-dir=missing",
        "-iface=nosuch",
        "-iface=lo -bind=10.98.7.1",
        "-iface=lo -bind=0.0.0.0 -profile=mars",
        "-mdns-iface=lo",
        "-mdns-iface=nosuch -discover=x",
        "-encrypt=zz",
        "-encrypt=YWJj",
        "-protocol=9",
        "-retry-interval=5",
        "-retry-interval=100ms -broadcast-timeout=100ms -role=x -rejoin -profile=mars",
        "-tag novalue",
        "-tag =x",
        "-event-handler=foo=bar",
        "-log-level=loud",
        "-profile=mars",
      })
  void flagsAreRefusedWithTheSameMessage(String words) {
    assertSame(words.split(" "));
  }
}
