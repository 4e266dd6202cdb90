package io.kserf.e2e;

import static org.awaitility.Awaitility.await;

import io.kserf.binaries.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A Redfish simulator and its Secret for each node. The simulators really switch the nodes. */
final class Bmcs implements AutoCloseable {
  private final Fleet fleet;
  private final Path directory;
  private final List<Process> processes = new ArrayList<>();

  Bmcs(Fleet fleet, Path directory) throws IOException {
    this.fleet = fleet;
    this.directory = directory;
    for (var node : fleet.nodes()) {
      start(node);
    }
  }

  private void start(String node) throws IOException {
    var port = Integer.toString(8440 + processes.size());
    var certificate = directory.resolve(node + ".crt");
    var uuid = fleet.api.nodes().withName(node).get().getStatus().getNodeInfo().getSystemUUID();
    var script = Repository.path("testing/e2e/cluster").toString();
    var command =
        List.of(
            fleet.cluster.helper().toString(),
            "bmc",
            port,
            certificate.toString(),
            script,
            node,
            uuid);
    processes.add(fleet.cluster.startOutside(directory.resolve(node + ".log"), command));
    await().atMost(Duration.ofMinutes(1)).until(() -> certificate.toFile().length() > 0);
    fleet.kubectl(
        "create",
        "secret",
        "generic",
        "bmc-" + node,
        "--from-literal=url=https://%s:%s".formatted(fleet.cluster.outside(), port),
        "--from-literal=username=admin",
        "--from-literal=password=secret",
        "--from-file=tls.crt=" + certificate);
  }

  /** Makes a BMC refuse its next request, although the password is correct. */
  void refuseOnce(String node) throws IOException {
    Files.createFile(directory.resolve(node + ".crt.refuse"));
  }

  /**
   * Returns what all BMCs have done so far, as {@code NODE ForceOff}, {@code NODE On} or {@code
   * NODE Refused}.
   */
  List<String> log() throws IOException {
    var lines = new ArrayList<String>();
    for (var node : fleet.nodes()) {
      Files.readAllLines(directory.resolve(node + ".log")).stream()
          .filter(line -> line.matches(".* (ForceOff|On|Refused)"))
          .forEach(line -> lines.add(line.substring(line.lastIndexOf(node))));
    }
    return lines;
  }

  @Override
  public void close() {
    processes.forEach(Process::destroy);
    fleet
        .nodes()
        .forEach(node -> fleet.kubectl("delete", "--ignore-not-found", "secret", "bmc-" + node));
  }
}
