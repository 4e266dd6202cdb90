package io.kserf.cli.doctor;

import io.kserf.daemon.config.AgentConfig;
import io.kserf.daemon.config.Setting;
import io.kserf.node.GossipCredentials;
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
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Runs the checks one after the other: first the given files, and then the given peers, or this
 * host and its agent if there are no peers.
 */
public final class Doctor {
  /** A check that takes longer is reported as progress. */
  private static final int PROGRESS_SECONDS = 2;

  private static final String SOCKET_PREFIX = "unix:";
  private static final Path PROC = Path.of("/proc");
  private static final Path RUN = Path.of("/run");

  private final DoctorOptions options;
  private final Consumer<Finding> findings;
  private final Consumer<String> progress;

  /**
   * @param findings receives each finding as soon as it is made
   * @param progress receives what is being checked if that takes more than two seconds
   */
  public Doctor(DoctorOptions options, Consumer<Finding> findings, Consumer<String> progress) {
    this.options = options;
    this.findings = findings;
    this.progress = progress;
  }

  /** Blocks until all checks are done. */
  public void examine() {
    Optional<AgentConfig> config = config();
    Keyring keyring = keyring(config);
    if (options.peers().isEmpty() && options.peerHttp().isEmpty()) {
      examineThisHost(config);
    } else {
      var credentials =
          new GossipCredentials(flagOrSetting(options.label(), config, Setting.LABEL), keyring);
      options.peers().forEach(peer -> examine(peer, credentials));
      if (!options.peers().isEmpty()) {
        perform(new ViewCheck(spectatorConfig(credentials)));
      }
      options.peerHttp().forEach(peer -> perform(new PeerClockCheck(peer, Clock.systemUTC())));
    }
  }

  private Optional<AgentConfig> config() {
    if (options.configFiles().isEmpty()) {
      return Optional.empty();
    }
    var check = new ConfigCheck(options.configFiles(), options.environment());
    perform(check);
    return check.config();
  }

  /** The keys of the flags, or else of the configuration; disabled if there is no valid one. */
  private Keyring keyring(Optional<AgentConfig> config) {
    String file =
        options.encryptKey().isEmpty()
            ? flagOrSetting(options.keyringFile(), config, Setting.KEYRING_FILE)
            : options.keyringFile();
    if (!file.isEmpty()) {
      var check = new KeyringCheck(Path.of(file));
      perform(check);
      return check.keyring();
    }
    String key = flagOrSetting(options.encryptKey(), config, Setting.ENCRYPT_KEY);
    Keyring keyring = Keyring.disabled();
    if (!key.isEmpty()) {
      try {
        keyring.add(KeyText.decode(key));
      } catch (SerfException | SwimException e) {
        findings.accept(
            Finding.fail(
                "key", String.valueOf(e.getMessage()), "a key is base64 of 16, 24 or 32 bytes"));
      }
    }
    return keyring;
  }

  private static String flagOrSetting(
      String flag, Optional<AgentConfig> config, Setting<String> setting) {
    return flag.isEmpty() ? config.map(it -> it.get(setting)).orElse("") : flag;
  }

  private SpectatorConfig spectatorConfig(GossipCredentials credentials) {
    List<String> seeds = options.peers().stream().map(PeerName::toString).toList();
    return SpectatorConfig.of(seeds).with(credentials).withLog(Log.silent());
  }

  private void examine(PeerName peer, GossipCredentials credentials) {
    var name = new NameCheck(peer.host(), peer.port());
    perform(name);
    var random = new SecureRandom();
    for (InetSocketAddress address : name.addresses()) {
      perform(new PeerCheck(address, credentials, random));
    }
  }

  private void examineThisHost(Optional<AgentConfig> config) {
    var agent = new AgentCheck(options.agent());
    perform(agent);
    boolean bySocket = options.rpcAddress().startsWith(SOCKET_PREFIX);
    Optional<Address> rpc = bySocket ? Optional.empty() : localRpcAddress();
    // An agent elsewhere has other ports and limits than this host.
    if (bySocket || rpc.isPresent() || agent.view().isEmpty()) {
      Address gossip =
          agent
              .view()
              .flatMap(LocalAgentView::gossipAddress)
              .orElseGet(() -> configuredGossipAddress(config));
      perform(new PortCheck(PROC, gossip, rpc, agent.answered()));
      if (agent.view().isPresent()) {
        perform(new LimitsCheck(PROC, gossip));
      }
    }
    perform(new ClockCheck(RUN, KernelClock::read));
  }

  /** Where an agent of this configuration would gossip. */
  private static Address configuredGossipAddress(Optional<AgentConfig> config) {
    PeerName bind;
    try {
      bind = PeerName.parse(config.map(AgentConfig::bind).orElse("0.0.0.0"));
      byte[] ip = InetAddress.getByName(bind.host()).getAddress();
      return Address.of(ip, bind.port());
    } catch (IllegalArgumentException | UnknownHostException e) {
      return Address.ipv4(0, 0, 0, 0, PeerName.DEFAULT_PORT);
    }
  }

  private Optional<Address> localRpcAddress() {
    try {
      String address = options.rpcAddress();
      PeerName rpc = PeerName.parse(address.startsWith(":") ? "0.0.0.0" + address : address);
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

  private void perform(Check check) {
    var late =
        CompletableFuture.runAsync(
            () -> progress.accept(check.subject()),
            CompletableFuture.delayedExecutor(PROGRESS_SECONDS, TimeUnit.SECONDS));
    try {
      check.run().forEach(findings);
    } finally {
      late.cancel(false);
    }
  }
}
