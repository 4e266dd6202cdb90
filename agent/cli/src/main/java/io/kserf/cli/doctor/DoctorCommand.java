package io.kserf.cli.doctor;

import io.kserf.cli.command.AgentFlags;
import io.kserf.cli.command.Command;
import io.kserf.cli.command.CommandConsole;
import io.kserf.cli.command.CommandException;
import io.kserf.cli.command.OutputFormat;
import io.kserf.daemon.config.AgentConfig;
import io.kserf.daemon.config.Setting;
import io.kserf.daemon.flags.CompletionCandidates;
import io.kserf.daemon.flags.GoFlags;
import io.kserf.daemon.flags.Help;
import io.kserf.node.GossipCredentials;
import io.kserf.node.address.HostPort;
import io.kserf.rpc.RpcClient;
import io.kserf.rpc.RpcException;
import io.kserf.serf.SerfException;
import io.kserf.serf.keys.KeyText;
import io.kserf.spectator.SpectatorConfig;
import io.kserf.swim.Address;
import io.kserf.swim.Keyring;
import io.kserf.swim.Log;
import io.kserf.swim.SwimException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * {@code kserf doctor}: first checks the given files, and then either the given peers or, without
 * peers, this host and its agent.
 */
public final class DoctorCommand implements Command {
  private static final Path PROC = Path.of("/proc");

  private final List<String> configFiles = new ArrayList<>();
  private final List<HostPort> peers = new ArrayList<>();
  private final List<String> peerHttp = new ArrayList<>();
  private String encryptKey = "";
  private String format = OutputFormat.DEFAULT;
  private String keyringFile = "";
  private String label = "";

  @Override
  public Help help() {
    return new Help(
        "doctor [options]",
        """
        Checks the agent on this host, and the host's ports, limits and clock. With -peer, checks the
        path that gossip takes to other members instead: name resolution, TCP, encryption keys, UDP
        and full-size packets. Prints ok, warn or FAIL for each check, with advice for each problem.

        This command does not join a cluster or change anything. Peers may run HashiCorp's agent.
        """,
        """
        -config-file=FILE         Agent configuration file to check; may be repeated. Its keys and
                                  addresses are used unless a flag overrides them.
        -encrypt=KEY              The cluster's encryption key, in base64.
        -format=text              Output format: text or json.
        -keyring-file=FILE        The cluster's keyring file, which is also checked.
        -label=NAME               The cluster's label, if it has one.
        -peer=HOST[:PORT]         Tests the path to this member; may be repeated. Default port: 7946.
        -peer-http=HOST:PORT      Compares this host's clock with that of the Kserf agent that serves
                                  health and metrics at this address; may be repeated.
        """
            + AgentFlags.HELP,
        List.of(
            "kserf doctor",
            "kserf doctor -config-file /etc/serf/agent.json",
            "kserf doctor -peer web2 -peer web3:7946 -keyring-file /etc/serf/keyring.json"),
        "0 if no check fails, otherwise 1");
  }

  @Override
  public GoFlags flags(AgentFlags agent) {
    return agent
        .flags()
        .value("config-file", CompletionCandidates.FILES, configFiles::add)
        .value("encrypt", value -> encryptKey = value)
        .value("format", OutputFormat.CANDIDATES, value -> format = value)
        .value("keyring-file", CompletionCandidates.FILES, value -> keyringFile = value)
        .value("label", value -> label = value)
        .value("peer", value -> peers.add(parseAddress(value)))
        .value("peer-http", peerHttp::add);
  }

  @Override
  public int run(List<String> args, AgentFlags agent, CommandConsole console) {
    if (!args.isEmpty()) {
      throw CommandException.misuse("Too many command line arguments.");
    }
    OutputFormat.check(format);
    var report = new DoctorReport(console, OutputFormat.isJson(format));
    var files = new FileChecks(report::add);
    Optional<AgentConfig> config =
        configFiles.isEmpty() ? Optional.empty() : files.config(configFiles, console.environment());
    String file =
        encryptKey.isEmpty()
            ? flagOrSetting(keyringFile, config, Setting.KEYRING_FILE)
            : keyringFile;
    Keyring keyring =
        file.isEmpty()
            ? keyring(flagOrSetting(encryptKey, config, Setting.ENCRYPT_KEY), report)
            : files.keyring(Path.of(file));
    if (peers.isEmpty() && peerHttp.isEmpty()) {
      checkThisHost(agent, config, report);
    } else {
      checkPeers(
          new GossipCredentials(flagOrSetting(label, config, Setting.LABEL), keyring),
          packetBytes(config),
          report);
    }
    return report.finish();
  }

  private static String flagOrSetting(
      String flag, Optional<AgentConfig> config, Setting<String> setting) {
    return flag.isEmpty() ? config.map(it -> it.get(setting)).orElse("") : flag;
  }

  /** Returns a keyring with this key. It is disabled if the key is empty or invalid. */
  private static Keyring keyring(String key, DoctorReport report) {
    try {
      return key.isEmpty() ? Keyring.disabled() : new Keyring(List.of(KeyText.decode(key)));
    } catch (SerfException | SwimException e) {
      String remedy = "a key must be 16, 24 or 32 bytes in base64";
      report.add(Finding.fail("key", String.valueOf(e.getMessage()), remedy));
      return Keyring.disabled();
    }
  }

  private static int packetBytes(Optional<AgentConfig> config) {
    return config
        .map(it -> it.get(Setting.PACKET_SIZE))
        .filter(bytes -> bytes > 0)
        .orElse(UdpPing.LARGEST_PACKET_BYTES);
  }

  private void checkPeers(GossipCredentials credentials, int packetBytes, DoctorReport report) {
    for (HostPort peer : peers) {
      for (InetAddress ip :
          report.withProgress(
              "the name " + peer.host(), () -> NameCheck.resolve(peer.host(), report::add))) {
        var address = new InetSocketAddress(ip, peer.port());
        report.check(
            "the path to " + peer,
            new PeerCheck(address, credentials, packetBytes, new SecureRandom())::run);
      }
    }
    if (!peers.isEmpty()) {
      List<String> seeds = peers.stream().map(HostPort::toString).toList();
      var config = SpectatorConfig.of(seeds).with(credentials).withLog(Log.silent());
      report.check("whether the members agree", new ViewCheck(config)::run);
    }
    for (String peer : peerHttp) {
      report.check("the clock at " + peer, new PeerClockCheck(peer, Clock.systemUTC())::run);
    }
  }

  private static void checkThisHost(
      AgentFlags agent, Optional<AgentConfig> config, DoctorReport report) {
    boolean bySocket = agent.address().startsWith("unix:");
    Optional<Address> rpc = bySocket ? Optional.empty() : localAddress(agent.address());
    try {
      AgentHealth health = report.withProgress("the agent's RPC", () -> health(agent));
      health.findings().forEach(report::add);
      // This host's ports and limits do not apply to an agent on another host.
      if (bySocket || rpc.isPresent()) {
        Address gossip = health.gossipAddress().orElseGet(() -> configuredGossipAddress(config));
        report.check("the ports", new PortCheck(PROC, gossip, rpc, true)::run);
        report.check("the agent's limits", new LimitsCheck(PROC, gossip)::run);
      }
    } catch (RpcException e) {
      report.add(Finding.fail("rpc", e.reason(), e.advice().isEmpty() ? remedy(e) : e.advice()));
      report.check(
          "the ports", new PortCheck(PROC, configuredGossipAddress(config), rpc, e.refused())::run);
    }
    report.check("the clock", new ClockCheck(Path.of("/run"), KernelClock.read())::run);
  }

  private static AgentHealth health(AgentFlags agent) {
    try (RpcClient client = agent.dial()) {
      return new AgentHealth(client.stats(), client.members());
    }
  }

  private static String remedy(RpcException e) {
    return e.refused()
        ? "pass the agent's token (rpc_auth in its configuration) with -rpc-auth or SERF_RPC_AUTH"
        : "check that the agent is running, and that -rpc-addr is its address";
  }

  /** Returns the gossip address that an agent with this configuration would use. */
  private static Address configuredGossipAddress(Optional<AgentConfig> config) {
    try {
      HostPort bind = parseAddress(config.map(AgentConfig::bind).orElse("0.0.0.0"));
      byte[] ip = InetAddress.getByName(bind.host()).getAddress();
      return Address.of(ip, bind.port());
    } catch (IllegalArgumentException | UnknownHostException e) {
      return Address.ipv4(0, 0, 0, 0, HostPort.DEFAULT_PORT);
    }
  }

  /** Returns the address if it belongs to this host. */
  private static Optional<Address> localAddress(String address) {
    try {
      HostPort rpc = parseAddress(address.startsWith(":") ? "0.0.0.0" + address : address);
      InetAddress ip = InetAddress.getByName(rpc.host());
      boolean isLocal =
          ip.isAnyLocalAddress()
              || ip.isLoopbackAddress()
              || NetworkInterface.getByInetAddress(ip) != null;
      return isLocal ? Optional.of(Address.of(ip.getAddress(), rpc.port())) : Optional.empty();
    } catch (IllegalArgumentException | UnknownHostException | SocketException e) {
      return Optional.empty();
    }
  }

  /**
   * @throws IllegalArgumentException if the text is not an address that can be dialed
   */
  static HostPort parseAddress(String text) {
    return HostPort.tryParse(text)
        .filter(address -> address.port() != 0)
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "it must be HOST[:PORT], IPv6 with a port as [fd00::1]:7946"));
  }
}
