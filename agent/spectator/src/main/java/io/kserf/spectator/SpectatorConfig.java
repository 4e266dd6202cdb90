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
 * Configures how a {@link Spectator} reaches its cluster.
 *
 * @param system the product that the members run
 * @param seeds the {@code host[:port]} of members, at least one of which must answer. The default
 *     port depends on the system
 * @param credentials the cluster's label and keys
 * @param interval the time between two requests, each of which goes to one member
 * @param log receives the reasons why members do not answer
 */
public record SpectatorConfig(
    GossipSystem system,
    List<String> seeds,
    GossipCredentials credentials,
    Duration interval,
    Log log) {
  /** Members take turns, so the load on each is small. See docs/guides/spectator.md. */
  private static final Duration DEFAULT_INTERVAL = Duration.ofSeconds(2);

  public SpectatorConfig {
    seeds = List.copyOf(seeds);
  }

  /** Returns a config for a Serf cluster that has no label and no encryption. */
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
   * @param keys base64-encoded keys of 16, 24 or 32 bytes, with the primary key first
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

  /** Sets the product that the members run. The default is Serf. */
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
