package io.kserf.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.binaries.Repository;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs all commands in docs/guides/two-data-centres.md, and checks their output against the page.
 */
@ExtendWith(OnCluster.class)
@Order(11)
final class TwoSitesIT {
  private static final Path PAGE = Repository.path("docs/guides/two-data-centres.md");
  private static final Pattern BLOCK = Pattern.compile("(?ms)^```\\w+\\n(.*?)^```");
  private static final Pattern AGE = Pattern.compile(" (\\d+[hms])+$");

  @TempDir Path folder;
  private final Fleet fleet;
  private final Queue<String> blocks = new ArrayDeque<>();
  private final List<Process> agents = new ArrayList<>();

  TwoSitesIT(Fleet fleet) {
    this.fleet = fleet;
  }

  @BeforeEach
  void addTheSite() throws IOException {
    fleet.cluster.addSite();
    BLOCK.matcher(Files.readString(PAGE)).results().forEach(block -> blocks.add(block.group(1)));
  }

  @AfterEach
  void endTheCluster() {
    fleet.cluster.cutSite(false);
    agents.forEach(Process::destroy);
    fleet.kubectl("delete", "serfcluster/sites", "secret/sites-keys", "--ignore-not-found");
  }

  @Test
  void bothSitesWorkOnWhileTheLineIsCutAndAreOneClusterAfterwards() throws IOException {
    Files.writeString(folder.resolve("sites.yaml"), blocks.remove());
    assertThat(run(blocks.remove())).isZero();

    var west1 = blocks.remove();
    var west2 = west1.replace("west1", "west2").replace("10.78.0.2", "10.78.0.3");
    var commands = blocks.remove().lines().toList();
    fleet.times.until("another site, firewall checked", () -> run(commands.getFirst()) == 0);
    startAgent("west1", west1, commands.getLast());
    startAgent("west2", west2, commands.getLast() + " -rpc-addr=127.0.0.2:7373");
    awaitNextOutput("another site");

    fleet.cluster.cutSite(true);
    awaitNextOutput("line cut");
    awaitNextOutput("line cut");

    fleet.cluster.cutSite(false);
    awaitNextOutput("line back");
    assertThat(blocks).isEmpty();
  }

  private void startAgent(String name, String settings, String command) throws IOException {
    var home = Files.createDirectory(folder.resolve(name));
    Files.copy(folder.resolve("keyring.json"), home.resolve("keyring.json"));
    Files.writeString(home.resolve("agent.json"), settings);
    agents.add(start(home, "exec " + command));
  }

  /** Runs the commands of the next block until each prints what the page shows. */
  private void awaitNextOutput(String what) {
    for (var example : blocks.remove().substring(2).split("(?m)^\\$ ")) {
      var lines = example.lines().toList();
      fleet.times.until(
          what + ", " + lines.getFirst(),
          () -> {
            run(lines.getFirst());
            return comparable(output(folder).lines()).equals(comparable(lines.stream().skip(1)));
          });
    }
  }

  private static List<String> comparable(Stream<String> lines) {
    return lines
        .map(line -> AGE.matcher(line).replaceFirst(""))
        .map(line -> line.strip().replaceAll(" +", " "))
        .sorted()
        .toList();
  }

  /** Returns the exit code. */
  private int run(String commands) {
    return start(folder, commands).onExit().join().exitValue();
  }

  /** Commands with {@code kubectl} run in east, all others in west. */
  private Process start(Path home, String commands) {
    var path = Repository.path("agent/bin") + ":" + fleet.kubectl.file().getParent();
    var script =
        "cd %s; export PATH=%s:$PATH KUBECONFIG=%s JAVA_HOME=%s; exec 2>> errors; %s"
            .formatted(
                home, path, fleet.cluster.kubeconfig(), System.getProperty("java.home"), commands);
    var words = List.of("sh", "-ec", script);
    var output = home.resolve("output");
    if (!commands.contains("kubectl")) {
      return fleet.cluster.startInSite(output, words);
    }
    try {
      return new ProcessBuilder(words).redirectOutput(output.toFile()).start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String output(Path home) {
    try {
      return Files.readString(home.resolve("output"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
