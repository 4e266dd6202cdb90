package io.kserf.daemon.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import io.kserf.daemon.flags.GoFlags;
import io.kserf.daemon.log.Facility;
import io.kserf.rpc.tls.ServerTls;
import io.kserf.swim.Log;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AgentConfigTest {
  @TempDir Path directory;

  private static AgentConfig read(String... words) {
    return AgentConfig.read(List.of(words), Map.of());
  }

  private String file(String name, String json) throws IOException {
    return Files.writeString(directory.resolve(name), json).toString();
  }

  private static void assertRefused(String message, String... words) {
    assertThatThrownBy(() -> read(words)).isInstanceOf(ConfigException.class).hasMessage(message);
  }

  @Test
  void withoutFlagsTheDefaultsAreSerfs() {
    AgentConfig config = read();
    assertThat(config.bind()).isEqualTo("0.0.0.0");
    assertThat(config.rpc().address()).contains(new Endpoint("127.0.0.1", 7373));
    assertThat(config.rpc().socket()).isEmpty();
    assertThat(config.http()).isEmpty();
    assertThat(config.logLevel()).isEqualTo(Log.Level.INFO);
    assertThat(config.compression()).isTrue();
    assertThat(config.get(Setting.PROTOCOL)).isEqualTo(5);
    assertThat(config.get(Setting.RETRY_INTERVAL)).isEqualTo(Duration.ofSeconds(30));
    assertThat(config.notes()).isEmpty();
  }

  @Test
  void theCommandLineComesAfterFilesAndFilesInTheOrderNamed() throws IOException {
    String first =
        file("z.json", "{'bind':'1.1.1.1','profile':'wan','node_name':'a'}".replace('\'', '"'));
    String second = file("a.json", "{'bind':'2.2.2.2','profile':'local'}".replace('\'', '"'));
    AgentConfig config = read("-bind=3.3.3.3", "-config-file", first, "-config-file", second);
    assertThat(config.bind()).isEqualTo("3.3.3.3");
    assertThat(config.get(Setting.PROFILE)).isEqualTo("local");
    assertThat(config.get(Setting.NODE_NAME)).isEqualTo("a");
  }

  @Test
  void listsAppendTagsMergeByKeySwitchesStayOnAndEmptyValuesChangeNothing() throws IOException {
    String one =
        file(
            "one.json",
            """
            {"start_join": ["a"], "tags": {"role": "web", "dc": "eu"}, "replay_on_join": true,
             "node_name": "n", "protocol": 4, "retry_interval": "45s"}
            """);
    String two =
        file(
            "two.json",
            """
            {"start_join": ["b"], "tags": {"dc": "us"}, "replay_on_join": false,
             "node_name": "", "protocol": 0, "retry_interval": "0s"}
            """);
    AgentConfig config =
        read("-config-file", one, "-config-file", two, "-join=c", "-tag", "x=y=z", "-replay=false");
    assertThat(config.get(Setting.START_JOIN)).containsExactly("a", "b", "c");
    assertThat(config.tags())
        .containsOnly(entry("role", "web"), entry("dc", "us"), entry("x", "y=z"));
    assertThat(config.get(Setting.REPLAY_ON_JOIN)).isTrue();
    assertThat(config.get(Setting.NODE_NAME)).isEqualTo("n");
    assertThat(config.get(Setting.PROTOCOL)).isEqualTo(4);
    assertThat(config.get(Setting.RETRY_INTERVAL)).isEqualTo(Duration.ofSeconds(45));
  }

  @Test
  void aDirectoryStandsForItsJsonFilesSortedByName() throws IOException {
    file("20.json", "{\"node_name\": \"twenty\"}");
    file("10.json", "{\"node_name\": \"ten\", \"profile\": \"wan\"}");
    file("note.txt", "this is not JSON");
    Files.createDirectory(directory.resolve("sub.json"));
    AgentConfig config = read("-config-dir", directory.toString());
    assertThat(config.get(Setting.NODE_NAME)).isEqualTo("twenty");
    assertThat(config.get(Setting.PROFILE)).isEqualTo("wan");
  }

  @Test
  void keysMatchInAnyCaseAndNestedOnesToo() throws IOException {
    String file =
        file(
            "c.json",
            "{\"Node_Name\": \"n\", \"TAGS\": {\"Role\": \"x\"}, \"mdns\": {\"Disable_IPv4\": true}}");
    AgentConfig config = read("-config-file", file);
    assertThat(config.get(Setting.NODE_NAME)).isEqualTo("n");
    assertThat(config.tags()).containsOnly(entry("Role", "x"));
    assertThat(config.get(Setting.MDNS_DISABLE_IPV4)).isTrue();
  }

  @Test
  void valuesThatSerfIgnoresAreAccepted() throws IOException {
    String file =
        file(
            "c.json",
            "{\"mdns\": null, \"protocol\": -3, \"MsgpackUseNewTimeFormat\": true, \"node_name\": null}");
    assertThat(read("-config-file", file, "-protocol=-1").get(Setting.PROTOCOL)).isEqualTo(5);
    assertThat(read("-encrypt=AAAAAAAAAAAAAAAAAAAAAA==\n").get(Setting.ENCRYPT_KEY)).isNotEmpty();
  }

  @Test
  void nullInAListOrAsATagIsAnEmptyText() throws IOException {
    String file = file("c.json", "{\"tags\": {\"a\": null}, \"retry_join\": [null, \"b\"]}");
    AgentConfig config = read("-config-file", file);
    assertThat(config.tags()).containsOnly(entry("a", ""));
    assertThat(config.get(Setting.RETRY_JOIN)).containsExactly("", "b");
  }

  @Test
  void handlersThatAreNoObjectsAreRefused() throws IOException {
    String file = file("c.json", "{\"handlers\": [\"user=deploy.sh\", {\"exec\": [\"a\"]}, null]}");
    assertRefused(
        """
        Error decoding '%s': decoding failed due to the following error(s):

        'handlers[0]' expected a map or struct, got "string"
        'handlers[2]' expected a map or struct, got "null\""""
            .formatted(file),
        "-config-file",
        file);
  }

  @Test
  void unknownKeysAndWrongTypesAreReportedTogetherInSerfsWords() throws IOException {
    String file =
        file("c.json", "{\"nope_key\": 1, \"another\": 2, \"bind\": 3, \"protocol\": \"x\"}");
    assertRefused(
        """
        Error decoding '%s': decoding failed due to the following error(s):

        'bind' expected type 'string', got unconvertible type 'float64'
        'protocol' expected type 'int', got unconvertible type 'string'
        'agent.Config' has invalid keys: another, nope_key"""
            .formatted(file),
        "-config-file",
        file);
  }

  @Test
  void filesThatCannotBeReadOrDecodedAreNamed() throws IOException {
    assertRefused(
        "Error reading '/nonexistent.json': open /nonexistent.json: no such file or directory",
        "-config-file=/nonexistent.json");
    String cut = file("cut.json", "{\"bind\":");
    assertRefused("Error decoding '" + cut + "': unexpected EOF", "-config-file", cut);
    String empty = file("empty.json", "");
    assertRefused("Error decoding '" + empty + "': EOF", "-config-file", empty);
    String duration = file("duration.json", "{\"reconnect_interval\": \"abc\"}");
    assertRefused(
        "Error decoding '" + duration + "': time: invalid duration \"abc\"",
        "-config-file",
        duration);
    String garbage = file("garbage.json", "{\n  \"bind\": oops }");
    assertThatThrownBy(() -> read("-config-file", garbage))
        .isInstanceOf(ConfigException.class)
        .hasMessageStartingWith("Error decoding '" + garbage + "': line 2, column ")
        .hasMessageNotContaining("\n");
    String crossed = file("crossed.json", "{\"tags\": {\"a\": \"b\"]}");
    assertThatThrownBy(() -> read("-config-file", crossed))
        .hasMessageContaining("line 1, column 19: ")
        .hasMessageContaining("starting at line: 1, column: 10")
        .hasMessageNotContaining("Source");
  }

  @Test
  void badValuesAreRefusedInSerfsWords() {
    assertRefused("Error: Invalid tag: 'novalue'", "-tag", "novalue");
    assertRefused("Error: Invalid tag: '=v'", "-tag", "=v");
    assertRefused(
        "Invalid log level: LOUD. Valid log levels are: [TRACE DEBUG INFO WARN ERR]",
        "-log-level=loud");
    assertRefused("Unknown profile: mars", "-profile=mars");
    assertRefused("gossip_extra_bytes must not be negative", "-gossip-extra-bytes=-1");
    assertRefused(
        "Invalid event script: Event 'nosuch' invoking 'script.sh'",
        "-event-handler=nosuch=script.sh");
    assertRefused(
        "Invalid network interface: route ip+net: no such network interface", "-iface=nosuch0");
    assertRefused("Invalid encryption key: illegal base64 data at input byte 0", "-encrypt=xx");
    assertRefused(
        "Invalid encryption key: illegal base64 data at input byte 9", "-encrypt=notbase64!");
  }

  @Test
  void invalidAddressesAreRefusedWithTheirFlag() throws IOException {
    assertRefused(
        "-rpc-addr '127.0.0.1' is not host:port (write IPv6 as [fd00::1]:7373; the port must be from 0 to 65535)",
        "-rpc-addr=127.0.0.1");
    assertThatThrownBy(() -> read("-http-addr=fd00::1:80"))
        .hasMessageStartingWith("-http-addr 'fd");
    assertThat(read("-rpc-addr=[::1]:1").rpc().address()).contains(new Endpoint("::1", 1));
    assertThat(read("-rpc-addr=[10.0.0.1]:1", "-rpc-tls-cert=c.pem").rpc().address())
        .contains(new Endpoint("10.0.0.1", 1));
    String statsd = file("s.json", "{\"statsd_addr\": \"metrics\"}");
    assertRefused(
        "statsd_addr 'metrics' is not host:port (write IPv6 as [fd00::1]:7373; the port must be from 0 to 65535)",
        "-config-file=" + statsd);
  }

  @Test
  void aFacilityOfSyslogMustExistAndMayHaveAnyCase() throws IOException {
    assertThat(read("-syslog").syslog()).contains(Facility.LOCAL0);
    assertThat(read().syslog()).isEmpty();
    String mail = file("mail.json", "{\"syslog_facility\": \"mail\"}");
    assertThat(read("-syslog", "-config-file=" + mail).syslog()).contains(Facility.MAIL);
    String other = file("other.json", "{\"syslog_facility\": \"NOSUCH\"}");
    assertRefused(
        "Syslog setup failed: invalid syslog facility: NOSUCH", "-syslog", "-config-file=" + other);
    assertThat(read("-config-file=" + other).syslog()).isEmpty();
  }

  @Test
  void aSecretOfTheWrongTypeIsNotShown() throws IOException {
    String file = file("c.json", "{\"rpc_auth\": 12345, \"encrypt_key\": [12345]}");
    assertThatThrownBy(() -> read("-config-file", file))
        .hasMessageContaining("'rpc_auth' expected type 'string', got unconvertible type 'float64'")
        // The name of the temporary directory has random digits.
        .satisfies(e -> assertThat(e.getMessage().replace(file, "")).doesNotContain("12345"));
  }

  @Test
  void aKeyWithoutQuotesIsNotShown() throws IOException {
    String file = file("c.json", "{\"encrypt_key\": JSLwTNLLnJJNo3ZF1kwGxqEj63v+Myd0lLS0X/u80lM=}");
    assertThatThrownBy(() -> read("-config-file", file))
        .hasMessageContaining("': line 1, column ")
        .hasMessageContaining("Unrecognized token: was expecting")
        .hasMessageNotContaining("JSLw");
  }

  @Test
  void aRefusalContainsTheNotesThatCameBeforeIt() {
    assertThatThrownBy(() -> read("-retry-interval=1ms", "-profile=mars"))
        .hasMessage("Unknown profile: mars")
        .extracting(e -> ((ConfigException) e).notes())
        .isEqualTo(List.of(Note.warning("Warning: 'RetryInterval' is too low. Setting to 1s")));
  }

  @Test
  void settingsWithoutEffectAreReported() {
    assertRefused(
        "Invalid mDNS network interface: route ip+net: no such network interface",
        "-discover=x",
        "-mdns-iface=nosuch");
    assertThat(read("-discover=x", "-mdns-iface=lo").notes()).isEmpty();
    assertRefused("mDNS interface specified without enabling mDNS discovery", "-mdns-iface=lo");
    assertThat(read("-rejoin", "-mdns-disable-ipv6").notes())
        .extracting(Note::text)
        .containsExactly(
            "Warning: 'RejoinAfterLeave' enabled without snapshot file",
            "Warning: '-mdns-disable-ipv6' has no effect without '-discover'");
  }

  @Test
  void aSnapshotMakesRejoiningAfterALeaveMeaningful() throws IOException {
    String file = file("s.json", "{\"snapshot_path\": \"x\", \"rejoin_after_leave\": true}");
    AgentConfig config = read("-config-file", file);
    assertThat(config.get(Setting.SNAPSHOT_PATH)).isEqualTo("x");
    assertThat(config.get(Setting.REJOIN_AFTER_LEAVE)).isTrue();
    assertThat(config.notes()).isEmpty();
    assertThat(read("-snapshot=y", "-rejoin").notes()).isEmpty();
  }

  @Test
  void aPortAloneIsBoundAtAllAddresses() {
    assertThat(read("-bind=:8000").bind()).isEqualTo("0.0.0.0:8000");
    assertThat(read("-bind=::1").bind()).isEqualTo("::1");
  }

  @Test
  void anEmptyIntervalIsTheDefaultOne() {
    assertThat(read("-retry-interval=").get(Setting.RETRY_INTERVAL))
        .isEqualTo(Duration.ofSeconds(30));
  }

  @Test
  void intervalsBelowASecondAreRaisedWithAWarning() {
    AgentConfig config = read("-retry-interval=10ms", "-broadcast-timeout=1ms");
    assertThat(config.get(Setting.RETRY_INTERVAL)).isEqualTo(Duration.ofSeconds(1));
    assertThat(config.get(Setting.BROADCAST_TIMEOUT)).isEqualTo(Duration.ofSeconds(1));
    assertThat(config.notes())
        .extracting(Note::text)
        .containsExactly(
            "Warning: 'RetryInterval' is too low. Setting to 1s",
            "Warning: 'BroadcastTimeout' is too low. Setting to 1s");
  }

  @Test
  void theRoleBecomesATagWithADeprecationWarning() {
    AgentConfig config = read("-role=web");
    assertThat(config.tags()).containsOnly(entry("role", "web"));
    assertThat(config.notes())
        .extracting(Note::text)
        .containsExactly("Deprecation warning: 'Role' has been replaced with 'Tags'");
  }

  @Test
  void onlyTheFlagTurnsCompressionOff() throws IOException {
    String off = file("off.json", "{\"enable_compression\": false}");
    assertThat(read("-config-file", off).compression()).isTrue();
    assertThat(read("-disable-compression").compression()).isFalse();
  }

  @Test
  void anInterfaceGivesTheAddressToBind() {
    AgentConfig config = read("-iface=lo", "-bind=0.0.0.0:7000");
    assertThat(config.notes())
        .singleElement()
        .returns(Log.Level.INFO, Note::level)
        .extracting(Note::text, STRING)
        .startsWith("Using interface 'lo' address '");
    assertThat(config.bind()).endsWith(":7000").doesNotContain("0.0.0.0");
    assertRefused("Interface 'lo' has no '192.0.2.1' address", "-iface=lo", "-bind=192.0.2.1:1");
    assertThat(read("-iface=lo", "-bind=localhost:7000").bind()).isEqualTo("localhost:7000");
    assertThat(read("-iface=lo", "-bind=[127.0.0.1]:7000").bind()).isEqualTo("[127.0.0.1]:7000");
    assertThat(read("-iface=lo", "-bind=127.0.0.1").bind()).isEqualTo("127.0.0.1");
  }

  @Test
  void anOpenRpcPortWithoutATokenIsWarnedOfAndRefusedInKubernetes() throws IOException {
    assertThat(read("-rpc-addr=0.0.0.0:7373").notes())
        .extracting(Note::text)
        .containsExactly(
            "Warning: RPC on 0.0.0.0:7373 accepts commands from any client that can reach it: set rpc_auth in a configuration file, require client certificates with -rpc-tls-client-ca, or set -rpc-addr to a loopback address");
    var pod = Map.of("KUBERNETES_SERVICE_HOST", "10.0.0.1");
    assertThatThrownBy(() -> AgentConfig.read(List.of("-rpc-addr=0.0.0.0:7373"), pod))
        .isInstanceOf(ConfigException.class)
        .hasMessageStartingWith(
            "RPC on 0.0.0.0:7373 needs a token or client certificates inside Kubernetes");
    String token = file("rpc.json", "{\"rpc_auth\": \"t\"}");
    var config = AgentConfig.read(List.of("-rpc-addr=0.0.0.0:7373", "-config-file", token), pod);
    assertThat(config.notes()).isEmpty();
  }

  @Test
  void insideKubernetesRpcIsAlsoServedWhereKubeletsForwardPorts() throws IOException {
    var pod = Map.of("KUBERNETES_SERVICE_HOST", "10.0.0.1");
    var token = List.of("-config-file", file("rpc.json", "{\"rpc_auth\": \"t\"}"));
    var ofTheNode = new ArrayList<>(List.of("-rpc-addr=10.77.0.11:7373"));
    ofTheNode.addAll(token);

    assertThat(AgentConfig.read(ofTheNode, pod).rpc().portForwardAddress())
        .contains(new Endpoint("127.0.0.1", 7373));
    assertThat(AgentConfig.read(ofTheNode, Map.of()).rpc().portForwardAddress()).isEmpty();
    for (String covered : List.of("0.0.0.0:7373", ":7373", "127.0.0.1:7373")) {
      var there = new ArrayList<>(List.of("-rpc-addr=" + covered));
      there.addAll(token);
      assertThat(AgentConfig.read(there, pod).rpc().portForwardAddress()).isEmpty();
    }
  }

  @Test
  void clientCertificatesReplaceATokenAndTlsAloneDoesNot() {
    var pod = Map.of("KUBERNETES_SERVICE_HOST", "10.0.0.1");
    var tls = List.of("-rpc-addr=0.0.0.0:7373", "-rpc-tls-cert=c.pem", "-rpc-tls-key=k.pem");
    assertThatThrownBy(() -> AgentConfig.read(tls, pod))
        .hasMessageStartingWith("RPC on 0.0.0.0:7373 needs a token or client certificates");
    assertThat(AgentConfig.read(tls, Map.of()).notes()).hasSize(1);
    var mutual = new ArrayList<>(tls);
    mutual.add("-rpc-tls-client-ca=ca.pem");
    AgentConfig config = AgentConfig.read(mutual, pod);
    assertThat(config.notes()).isEmpty();
    assertThat(config.rpc().tls())
        .contains(
            new ServerTls(Path.of("c.pem"), Path.of("k.pem"), Optional.of(Path.of("ca.pem"))));
  }

  @Test
  void aTlsKeyOrAClientCaNeedsACertificate() {
    assertRefused(
        "-rpc-tls-key requires -rpc-tls-cert, because TLS needs a server certificate",
        "-rpc-tls-key=k.pem");
    assertRefused(
        "-rpc-tls-client-ca requires -rpc-tls-cert, because TLS needs a server certificate",
        "-rpc-tls-client-ca=ca.pem");
    assertThat(read("-rpc-tls-cert=c.pem", "-rpc-addr=none", "-rpc-socket=s").notes())
        .extracting(Note::text)
        .containsExactly("Warning: '-rpc-tls-cert' has no effect with '-rpc-addr=none'");
  }

  @Test
  void rpcMayBeServedOnAUnixSocketInsteadOfAPort() {
    AgentConfig both = read("-rpc-socket=/run/kserf.sock");
    assertThat(both.rpc().socket()).contains(Path.of("/run/kserf.sock"));
    assertThat(both.rpc().address()).isPresent();
    AgentConfig socketOnly = read("-rpc-addr=none", "-rpc-socket=/run/kserf.sock");
    assertThat(socketOnly.rpc().address()).isEmpty();
    assertRefused(
        "-rpc-addr=none requires -rpc-socket, or no client could reach the agent",
        "-rpc-addr=none");
    // As in Serf, an empty address is the default one.
    assertThat(read("-rpc-addr=").rpc().address()).contains(new Endpoint("127.0.0.1", 7373));
  }

  @Test
  void aReadTokenNeedsAFullTokenAndNeitherIsPrinted() throws IOException {
    String alone = file("alone.json", "{\"rpc_auth_read\": \"s3cret\"}");
    assertRefused(
        "rpc_auth_read needs rpc_auth: without it every client may run all commands",
        "-config-file",
        alone);
    String equal = file("equal.json", "{\"rpc_auth\": \"s3cret\", \"rpc_auth_read\": \"s3cret\"}");
    assertRefused(
        "rpc_auth_read and rpc_auth are equal: clients that may only read could run all commands",
        "-config-file",
        equal);
    String both = file("both.json", "{\"rpc_auth\": \"s3cret\", \"rpc_auth_read\": \"s3cret2\"}");
    assertThat(read("-config-file", both).toString()).doesNotContain("s3cret");
  }

  @Test
  void aBadFlagIsReportedWithGosMessage() {
    assertThatThrownBy(() -> read("-nope"))
        .isInstanceOf(GoFlags.BadFlagException.class)
        .hasMessage("flag provided but not defined: -nope");
    assertThatThrownBy(() -> read("-protocol=x"))
        .hasMessage("invalid value \"x\" for flag -protocol: parse error");
    assertRefused(
        "The agent accepts only flags, but got 'false' (a boolean flag's value needs '=', as in -replay=false)",
        "-replay",
        "false");
  }
}
