package io.kserf.cli.doctor;

import io.kserf.cli.command.AgentFlags;
import io.kserf.cli.command.Command;
import io.kserf.cli.command.CommandConsole;
import io.kserf.cli.command.CommandException;
import io.kserf.cli.command.OutputFormat;
import io.kserf.daemon.flags.CompletionCandidates;
import io.kserf.daemon.flags.GoFlags;
import io.kserf.daemon.flags.Help;
import java.util.ArrayList;
import java.util.List;

/**
 * Does not use classes of the engine: listing the commands loads this class, but only {@code
 * doctor} itself has the engine on its class path. {@link DoctorReport} uses them.
 */
public final class DoctorCommand implements Command {
  private final List<String> configFiles = new ArrayList<>();
  private final List<PeerName> peers = new ArrayList<>();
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
        .value("peer", value -> peers.add(PeerName.parse(value)))
        .value("peer-http", peerHttp::add);
  }

  @Override
  public int run(List<String> args, AgentFlags agent, CommandConsole console) {
    if (!args.isEmpty()) {
      throw CommandException.misuse("Too many command line arguments.");
    }
    if (!OutputFormat.isKnown(format)) {
      throw new CommandException("Invalid format: " + format);
    }
    var options =
        new DoctorOptions(
            agent::dial,
            agent.address(),
            peers,
            peerHttp,
            encryptKey,
            keyringFile,
            label,
            configFiles,
            console.environment());
    return new DoctorReport(console, OutputFormat.isJson(format)).run(options);
  }
}
