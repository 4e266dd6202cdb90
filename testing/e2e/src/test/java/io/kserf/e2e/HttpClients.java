package io.kserf.e2e;

import java.util.ArrayList;
import java.util.List;

/** Clients of the Services in one namespace. They run in the network of the clients' node. */
final class HttpClients implements AutoCloseable {
  private final Fleet fleet;
  private final String namespace;
  private final List<Process> processes = new ArrayList<>();

  HttpClients(Fleet fleet, String namespace) {
    this.fleet = fleet;
    this.namespace = namespace;
  }

  /** Starts sending requests to port 8080 of the Service's cluster IP. */
  RequestLog start(String service) {
    var address =
        fleet
            .api
            .services()
            .inNamespace(namespace)
            .withName(service)
            .require()
            .getSpec()
            .getClusterIP();
    var target = (address.contains(":") ? "[%s]:8080" : "%s:8080").formatted(address);
    var file = fleet.cluster.disk(namespace + "-" + service);
    var output = fleet.cluster.disk(namespace + "-" + service + ".log");
    var command =
        List.of(
            fleet.cluster.helper().toString(), "call", "http-checksum", target, file.toString());
    processes.add(fleet.cluster.startOn(FaultsBenchmark.NODES.client(), output, command));
    return new RequestLog(file);
  }

  @Override
  public void close() {
    processes.forEach(Process::destroy);
  }
}
