package io.kserf.daemon;

import io.kserf.daemon.config.AgentConfig;
import io.kserf.daemon.config.Endpoint;
import io.kserf.daemon.config.RpcConfig;
import io.kserf.daemon.config.Setting;
import io.kserf.node.Serf;
import io.kserf.node.SerfConfig;
import io.kserf.swim.Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;

/**
 * The summary that the agent prints at startup. It keeps Serf's layout, because scripts parse it.
 */
final class Banner {

  private Banner() {}

  static List<String> lines(AgentConfig config, Serf serf) {
    var lines = new ArrayList<String>();
    lines.add("                  Node name: '" + serf.localMember().name() + "'");
    lines.add("                  Bind addr: '" + resolve(config.bind()) + "'");
    String advertise = config.get(Setting.ADVERTISE);
    if (!advertise.isEmpty()) {
      lines.add("Advertise addr: '" + resolve(advertise) + "'");
    }
    RpcConfig rpc = config.rpc();
    rpc.address().ifPresent(tcp -> lines.add("                   RPC addr: '" + tcp + "'"));
    rpc.socket().ifPresent(path -> lines.add("                 RPC socket: '" + path + "'"));
    lines.add("                  Encrypted: " + serf.isEncrypted());
    lines.add("                   Snapshot: " + !config.get(Setting.SNAPSHOT_PATH).isEmpty());
    lines.add("                    Profile: " + config.get(Setting.PROFILE));
    lines.add("Message Compression Enabled: " + config.compression());
    String cluster = config.get(Setting.DISCOVER);
    if (!cluster.isEmpty()) {
      lines.add("               mDNS cluster: " + cluster);
    }
    config.http().ifPresent(http -> lines.add("                  HTTP addr: '" + http + "'"));
    return lines;
  }

  /** Resolves a host name to its address, and adds the default port if there is none. */
  static String resolve(String configured) {
    var endpoint = Endpoint.withDefaultPort("address", configured, SerfConfig.DEFAULT_PORT);
    try {
      byte[] ip = InetAddress.getByName(endpoint.host()).getAddress();
      return Address.of(ip, endpoint.port()).toString();
    } catch (UnknownHostException e) {
      return endpoint.toString();
    }
  }
}
