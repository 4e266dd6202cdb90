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
  public String synopsis() {
    return "Looks for what is wrong with an agent, its host or the way to others";
  }

  @Override
  public Help help() {
    return new Help(
        "doctor [options]",
        """
        Checks the agent of this host, its ports, limits and clock; with -peer, whether others can be
        reached as gossip has to: by name, TCP, key, UDP, and in packets of full size. Prints a line
        for each check, ok, warn or FAIL, and what to do about those that are not ok.

        It joins no cluster and changes nothing. Peers may be HashiCorp's agents.
        """,
        """
        -config-file=FILE         Configuration that an agent here would read; may be repeated. Its keys
                                  and addresses count where no flag gives others.
        -encrypt=KEY              Key of the cluster, base64.
        -format=text              text or json
        -keyring-file=FILE        Keys of the cluster, and a file to check.
        -label=NAME               Label of the cluster, if it has one.
        -peer=HOST[:PORT]         Tests the way to this member; may be repeated. Default port: 7946.
        -peer-http=HOST:PORT      Compares the clock of the agent of Kserf that serves health and
                                  metrics there; may be repeated.
        """
            + AgentFlags.HELP,
        List.of(
            "kserf doctor",
            "kserf doctor -config-file /etc/serf/agent.json",
            "kserf doctor -peer web2 -peer web3:7946 -keyring-file /etc/serf/keyring.json"),
        "0 if nothing FAILs, 1 if something does");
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
  public int run(List<String> words, CommandConsole console) {
    var agent = new AgentFlags(console.environment());
    List<String> rest = flags(agent).parse(words);
    if (!rest.isEmpty()) {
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
