package io.kserf.discovery.testing;

import java.util.ArrayList;
import java.util.List;

/** The servers of one service, whose members form a cluster on loopback addresses. */
public final class WebServers implements AutoCloseable {
  /** How many servers run as long as this object is open. */
  static final int STAYING = 2;

  private final String network;
  private final List<WebServer> servers = new ArrayList<>();

  /**
   * Starts the servers that keep running.
   *
   * @param network the first three octets of their addresses
   */
  public WebServers(String network) {
    this.network = network;
    for (int i = 0; i < STAYING; i++) {
      start();
    }
  }

  /** Starts an additional server. */
  public WebServer start() {
    int number = servers.size() + 1;
    var server = new WebServer("web" + number, network + "." + number);
    servers.add(server);
    server.serf().addSeeds(List.of(seed()));
    return server;
  }

  /** Returns the address of a member that keeps running. */
  public String seed() {
    return servers.getFirst().serf().localMember().address().toString();
  }

  @Override
  public void close() {
    servers.forEach(WebServer::close);
  }
}
