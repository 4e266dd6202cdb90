package io.kserf.cli.members;

import io.kserf.cli.command.CommandException;
import io.kserf.daemon.agent.SpectatorSetup;
import io.kserf.daemon.flags.CompletionCandidates;
import io.kserf.daemon.flags.GoFlags;
import io.kserf.spectator.GossipSystem;
import io.kserf.spectator.SpectatorConfig;
import io.kserf.swim.Log;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The flags of the commands that can read a cluster directly, without an agent. */
public final class SpectateFlags {
  public static final String HELP =
      """
      -spectate=HOST[:PORT]     Reads the cluster from this member, without an agent and without
                                joining; may be repeated. Default port: 7946. Consul uses 8301 or
                                8302, and Nomad uses 4648.
      -as=SYSTEM                What that cluster runs: serf (the default, also for Consul and
                                Nomad), alertmanager, or memberlist (MetalLB, Loki, Mimir, Tempo
                                and others).
      -encrypt=KEY              That cluster's encryption key, in base64.
      -keyring-file=FILE        That cluster's keyring file.
      -label=NAME               That cluster's label, if it has one.
      """;

  private static final CompletionCandidates SYSTEMS =
      CompletionCandidates.words("serf", "alertmanager", "memberlist");

  private final List<String> seeds = new ArrayList<>();
  private String system = "serf";
  private String encryptKey = "";
  private String keyringFile = "";
  private String label = "";

  public GoFlags addTo(GoFlags flags) {
    return flags
        .value("spectate", seeds::add)
        .value("as", SYSTEMS, value -> system = value)
        .value("encrypt", value -> encryptKey = value)
        .value("keyring-file", CompletionCandidates.FILES, value -> keyringFile = value)
        .value("label", value -> label = value);
  }

  /** Whether the command should read a cluster directly instead of connecting to an agent. */
  public boolean areGiven() {
    return !seeds.isEmpty();
  }

  SpectatorConfig config(Log log) {
    return SpectatorSetup.config(seeds, encryptKey, keyringFile, label, log).withSystem(system());
  }

  private GossipSystem system() {
    return Stream.of(GossipSystem.values())
        .filter(known -> known.text().equals(system))
        .findFirst()
        .orElseThrow(
            () ->
                new CommandException("-as takes serf, alertmanager or memberlist, not " + system));
  }
}
