package io.kserf.e2e;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.binaries.FetchedBinary;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;

/**
 * HashiCorp's serf on a machine outside of the Kubernetes cluster, as a member of the SerfCluster.
 */
final class Outsider implements AutoCloseable {
  static final String NAME = "vm-1";
  private static final Pattern KEY = Pattern.compile("\"([^\"]+)\"");

  private final String serf = FetchedBinary.SERF.orSkip().toString();
  private final Fleet fleet;
  private final Path folder;
  private final String rpc;
  private final Process agent;

  private Outsider(Fleet fleet, Path folder, List<String> flags) {
    this.fleet = fleet;
    this.folder = folder;
    var address = fleet.cluster.outside();
    this.rpc = "-rpc-addr=" + address + ":7373";
    var command = new ArrayList<>(List.of(serf, "agent", "-node=" + NAME, "-bind=" + address, rpc));
    command.addAll(List.of("-encrypt=" + primaryKey(fleet), "-join=" + addressOfANode(fleet)));
    command.addAll(flags);
    agent = fleet.cluster.startOutside(folder.resolve("agent.log"), command);
  }

  /** Joins the cluster, and waits until the SerfCluster's status shows the member. */
  static Outsider join(Fleet fleet, Path folder, String... flags) {
    var outsider = new Outsider(fleet, folder, List.of(flags));
    fleet.times.until("HashiCorp's serf joins from outside", outsider::isAlive);
    return outsider;
  }

  private boolean isAlive() {
    var status = fleet.status();
    return status.members().stream().anyMatch(member -> member.name().equals(NAME))
        && !fleet.isUnhealthy(NAME);
  }

  /** Runs a command of serf outside the cluster, and returns its output. */
  String run(String... words) {
    var command = new ArrayList<>(List.of(serf, words[0], rpc));
    command.addAll(List.of(words).subList(1, words.length));
    var output = folder.resolve("command.log");
    var process = fleet.cluster.startOutside(output, command);
    assertThat(process.onExit().join().exitValue()).as(read(output)).isZero();
    return read(output);
  }

  /** The agent's log. */
  String log() {
    return read(folder.resolve("agent.log"));
  }

  /** Leaves the cluster first, so that it does not fail during the next tests. */
  @Override
  public void close() {
    try {
      run("leave");
      await().atMost(Duration.ofSeconds(30)).until(() -> fleet.isUnhealthy(NAME));
    } finally {
      agent.descendants().forEach(ProcessHandle::destroy);
      agent.destroy();
    }
  }

  private static String primaryKey(Fleet fleet) {
    var keyring = fleet.api.secrets().inNamespace(Fleet.NAMESPACE).withName("fleet-keyring").get();
    var text = Base64.getDecoder().decode(keyring.getData().get("keyring.json"));
    var key = KEY.matcher(new String(text, StandardCharsets.UTF_8));
    assertThat(key.find()).isTrue();
    return key.group(1);
  }

  private static String addressOfANode(Fleet fleet) {
    var ip = fleet.agents().getFirst().getStatus().getHostIP();
    return (ip.contains(":") ? "[" + ip + "]" : ip) + ":9747";
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
