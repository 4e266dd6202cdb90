package io.kserf.daemon.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kserf.daemon.handler.Action;
import io.kserf.daemon.handler.EventHandler;
import io.kserf.serf.event.HandlerFilter;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HandlerDecoderTest {
  private static final Map<String, String> POD = Map.of("KUBERNETES_SERVICE_HOST", "10.0.0.1");
  private static final HandlerFilter ALL = new HandlerFilter("*", "");

  @TempDir Path directory;

  private static List<EventHandler> read(String... words) {
    return AgentConfig.read(List.of(words), Map.of()).handlers();
  }

  private static String json(String quoted) {
    return quoted.replace('\'', '"');
  }

  @Test
  void everyKindIsReadFromAFileAndFromAFlagBehindSerfsScripts() throws IOException {
    Path file =
        Files.writeString(
            directory.resolve("a.json"),
            json(
                "{'event_handlers': ['user=one'], 'handlers': ["
                    + "{'on': 'member-join,user:deploy', 'exec': ['/bin/d', '-x'], 'timeout': '30s'},"
                    + "{'http': 'https://h/p?t=1', 'headers': {'A': 'b'}, 'headers_file': '/h', 'ca': '/c'},"
                    + "{'on': 'query', 'script': 'echo'}]}"));
    var exec = new Action.Exec(List.of("/bin/d", "-x"));
    assertThat(
            read(
                "-config-file=" + file,
                "-handler=" + json("{'http': 'http://hook_sink:1/p', 'timeout': '2s'}")))
        .containsExactly(
            new EventHandler(
                new HandlerFilter("user", ""), new Action.Script("one"), Duration.ZERO),
            new EventHandler(new HandlerFilter("member-join", ""), exec, Duration.ofSeconds(30)),
            new EventHandler(new HandlerFilter("user", "deploy"), exec, Duration.ofSeconds(30)),
            new EventHandler(
                ALL,
                new Action.Webhook(
                    URI.create("https://h/p?t=1"),
                    Map.of("A", "b"),
                    Optional.of(Path.of("/h")),
                    Optional.of(Path.of("/c"))),
                Duration.ofSeconds(10)),
            new EventHandler(
                new HandlerFilter("query", ""), new Action.Script("echo"), Duration.ZERO),
            new EventHandler(
                ALL,
                new Action.Webhook(
                    URI.create("http://hook_sink:1/p"),
                    Map.of(),
                    Optional.empty(),
                    Optional.empty()),
                Duration.ofSeconds(2)));
  }

  @Test
  void theGeneralTimeoutAppliesToHandlersWithoutTheirOwn() {
    assertThat(
            read(
                "-handler-timeout=1m",
                "-event-handler=one",
                "-handler=" + json("{'exec': ['two'], 'timeout': '3s'}"),
                "-handler=" + json("{'http': 'http://h'}")))
        .extracting(EventHandler::timeout)
        .containsExactly(Duration.ofMinutes(1), Duration.ofSeconds(3), Duration.ofMinutes(1));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "{'exec': ['a'], 'script': 'b'} | set exactly one of 'script', 'exec' and 'http'",
        "{'on': 'user'} | set exactly one of 'script', 'exec' and 'http'",
        "{'exec': []} | 'exec' must be a list of strings: the program and its arguments",
        "{'exec': 'a b'} | 'exec' must be a list of strings: the program and its arguments",
        "{'exec': ['a', 1]} | 'exec' must be a list of strings: the program and its arguments",
        "{'script': ''} | 'script' must not be empty",
        "{'exec': ['a'], 'ca': '/x'} | 'ca' is for 'http' only",
        "{'exec': ['a'], 'retry': 3, 'foo': 1} | invalid keys: foo, retry",
        "{'exec': ['a'], 'on': 1} | 'on' must be a string",
        "{'exec': ['a'], 'timeout': 'x'} | 'timeout': time: invalid duration \"x\"",
        "{'exec': ['a'], 'timeout': '0s'} | 'timeout' must be greater than 0",
        "{'http': 'ftp://h/'} | 'http' must be a URL, such as https://host/hook",
        "{'http': 'host/hook'} | 'http' must be a URL, such as https://host/hook",
        "{'http': 'http://a b'} | 'http' is not a valid URL",
        "{'http': 'http://h', 'ca': '/x'} | 'ca' is for https only",
        "{'http': 'http://h', 'headers': ['x']} | 'headers' must be an object of strings",
        "{'http': 'http://h', 'headers': {'Host': 'x'}} | the header Host is set by the agent",
      })
  void invalidHandlersAreReportedWithTheirPosition(String handler, String problem) {
    assertThatThrownBy(() -> read("-handler=" + json(handler)))
        .isInstanceOf(ConfigException.class)
        .hasMessage("handlers[0]: " + problem);
  }

  @Test
  void aFilterOfNoEventIsRefusedInSerfsWords() {
    assertThatThrownBy(() -> read("-handler=" + json("{'on': 'nosuch', 'exec': ['a']}")))
        .isInstanceOf(ConfigException.class)
        .hasMessage("Invalid event script: Event 'nosuch' invoking 'a'");
  }

  @Test
  void valuesThatMayBeSecretAreNotPrinted() {
    assertThatThrownBy(() -> read("-handler=" + json("{'http': 'http://u:s3cret@h/'}")))
        .hasMessageContaining("must not contain credentials")
        .message()
        .doesNotContain("s3cret");
    assertThatThrownBy(
            () -> read("-handler=" + json("{'http': 'http://h', 'headers': {'A': 's3cret\\n'}}")))
        .hasMessageContaining("header A")
        .message()
        .doesNotContain("s3cret");
  }

  @Test
  void aFlagThatIsNoObjectIsRefused() {
    assertThatThrownBy(() -> read("-handler=user=one"))
        .hasMessageStartingWith(
            "invalid value \"user=one\" for flag -handler: invalid JSON: line 1");
    assertThatThrownBy(() -> read("-handler=[]"))
        .hasMessage("invalid value \"[]\" for flag -handler: expected a JSON object");
  }

  @Test
  void insideKubernetesOnlyScriptsMustBeEnabled() {
    assertThatThrownBy(() -> AgentConfig.read(List.of("-event-handler=user=one"), POD))
        .isInstanceOf(ConfigException.class)
        .hasMessage(
            "Event 'user' invoking 'one': scripts are disabled in Kubernetes: set -enable-scripts, or use an exec or http handler");
    assertThatThrownBy(
            () -> AgentConfig.read(List.of("-handler=" + json("{'script': 'one'}")), POD))
        .hasMessageContaining("scripts are disabled in Kubernetes");
    assertThat(AgentConfig.read(List.of("-event-handler=one", "-enable-scripts"), POD).handlers())
        .hasSize(1);
    assertThat(
            AgentConfig.read(
                    List.of(
                        "-handler=" + json("{'exec': ['one']}"),
                        "-handler=" + json("{'http': 'http://h'}")),
                    POD)
                .handlers())
        .hasSize(2);
  }
}
