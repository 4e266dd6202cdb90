package io.kserf.daemon;

import io.kserf.daemon.config.AgentConfig;
import io.kserf.daemon.config.Setting;
import io.kserf.node.Serf;
import io.kserf.node.SerfConfig;
import io.kserf.swim.Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** The summary that the agent prints when it runs, in Serf's layout, because scripts read it. */
final class Banner {
  private static final Pattern WITH_PORT = Pattern.compile("[^:]*:\\d+|\\[.*]:\\d+");

  private Banner() {}

  static List<String> lines(AgentConfig config, Serf serf) {
    var lines = new ArrayList<String>();
    lines.add("                  Node name: '" + serf.localMember().name() + "'");
    lines.add("                  Bind addr: '" + resolve(config.bind()) + "'");
    String advertise = config.get(Setting.ADVERTISE);
    if (!advertise.isEmpty()) {
      lines.add("Advertise addr: '" + resolve(advertise) + "'");
    }
    config
        .rpc()
        .address()
        .ifPresent(rpc -> lines.add("                   RPC addr: '" + rpc + "'"));
    config.rpc().socket().ifPresent(rpc -> lines.add("                 RPC socket: '" + rpc + "'"));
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
    String address =
        WITH_PORT.matcher(configured).matches()
            ? configured
            : configured + ":" + SerfConfig.DEFAULT_PORT;
    int colon = address.lastIndexOf(':');
    try {
      // Go takes brackets around IPv4, too; the JDK does not.
      String host = address.substring(0, colon).replaceFirst("^\\[(.*)]$", "$1");
      byte[] ip = InetAddress.getByName(host).getAddress();
      return Address.of(ip, Integer.parseInt(address.substring(colon + 1))).toString();
    } catch (UnknownHostException e) {
      return address;
    }
  }
}
