package io.kserf.spectator;

import io.kserf.node.GossipCredentials;
import io.kserf.node.PlatformLog;
import io.kserf.node.Serf;
import io.kserf.serf.MemberStatus;
import io.kserf.serf.keys.KeyText;
import io.kserf.swim.Keyring;
import io.kserf.swim.Log;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/**
 * How a {@link Spectator} finds its cluster.
 *
 * @param system what its members run
 * @param seeds {@code host[:port]} of members, of which one must answer first; the default port is
 *     the system's
 * @param credentials the cluster's label and keys
 * @param interval how often one of the members is asked
 * @param log gets the reasons of members that do not answer
 */
public record SpectatorConfig(
    GossipSystem system,
    List<String> seeds,
    GossipCredentials credentials,
    Duration interval,
    Log log) {
  /** Cheap, as each member has its turn: see docs/spectator.md. */
  private static final Duration DEFAULT_INTERVAL = Duration.ofSeconds(2);

  public SpectatorConfig {
    seeds = List.copyOf(seeds);
  }

  /** For a cluster without a label and keys. */
  public static SpectatorConfig of(Collection<String> seeds) {
    return new SpectatorConfig(
        GossipSystem.SERF,
        List.copyOf(seeds),
        new GossipCredentials("", Keyring.disabled()),
        DEFAULT_INTERVAL,
        PlatformLog.kserf());
  }

  /**
   * Returns a config that reads the cluster of {@code member}, with that member's label and keys.
   */
  public static SpectatorConfig of(Serf member) {
    // Each seed carries its name, so that a member that is gone is not reported as silent. If two
    // members have the same address, the one that is alive comes first.
    List<String> seeds =
        member.members().stream()
            .sorted(Comparator.comparing(other -> other.status() != MemberStatus.ALIVE))
            .map(other -> other.name() + "/" + other.address())
            .toList();
    return of(seeds).with(member.credentials());
  }

  /**
   * @param keys base64 of 16, 24 or 32 bytes each, the primary one first
   */
  public SpectatorConfig withKeys(List<String> keys) {
    var keyring = new Keyring(keys.stream().map(KeyText::decode).toList());
    return with(new GossipCredentials(credentials.label(), keyring));
  }

  public SpectatorConfig withLabel(String label) {
    return with(new GossipCredentials(label, credentials.keyring()));
  }

  public SpectatorConfig with(GossipCredentials changed) {
    return new SpectatorConfig(system, seeds, changed, interval, log);
  }

  /** Serf, if no other one is given. */
  public SpectatorConfig withSystem(GossipSystem changed) {
    return new SpectatorConfig(changed, seeds, credentials, interval, log);
  }

  public SpectatorConfig withInterval(Duration changed) {
    return new SpectatorConfig(system, seeds, credentials, changed, log);
  }

  public SpectatorConfig withLog(Log changed) {
    return new SpectatorConfig(system, seeds, credentials, interval, changed);
  }
}
