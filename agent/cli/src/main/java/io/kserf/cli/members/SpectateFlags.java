package io.kserf.cli.members;

import io.kserf.daemon.flags.CompletionCandidates;
import io.kserf.daemon.flags.GoFlags;
import java.util.ArrayList;
import java.util.List;

/**
 * The flags of commands that can also look into a cluster without an agent. Does not use classes of
 * the engine, which only {@code -spectate} has on its class path: {@link SpectatorClient} does.
 */
final class SpectateFlags {
  static final String HELP =
      """
      -spectate=HOST[:PORT]     Asks this member of any cluster, without joining it, instead of an
                                agent; may be repeated. Default port: 7946; Consul's is 8301 or
                                8302, Nomad's 4648.
      -as=SYSTEM                What it runs: serf (default; also Consul and Nomad), alertmanager,
                                or memberlist for others, such as MetalLB, Loki, Mimir and Tempo.
      -encrypt=KEY              Key of that cluster, base64.
      -keyring-file=FILE        Keys of that cluster.
      -label=NAME               Label of that cluster, if it has one.
      """;

  private static final CompletionCandidates SYSTEMS =
      CompletionCandidates.words("serf", "alertmanager", "memberlist");

  private final List<String> seeds = new ArrayList<>();
  private String system = "serf";
  private String encryptKey = "";
  private String keyringFile = "";
  private String label = "";

  GoFlags addTo(GoFlags flags) {
    return flags
        .value("spectate", seeds::add)
        .value("as", SYSTEMS, value -> system = value)
        .value("encrypt", value -> encryptKey = value)
        .value("keyring-file", CompletionCandidates.FILES, value -> keyringFile = value)
        .value("label", value -> label = value);
  }

  /** Whether a cluster is asked instead of an agent. */
  boolean areGiven() {
    return !seeds.isEmpty();
  }

  List<String> seeds() {
    return seeds;
  }

  String system() {
    return system;
  }

  String encryptKey() {
    return encryptKey;
  }

  String keyringFile() {
    return keyringFile;
  }

  String label() {
    return label;
  }
}
