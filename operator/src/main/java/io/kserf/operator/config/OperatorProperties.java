package io.kserf.operator.config;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/** The operator's own properties; {@code KSERF_AGENT_IMAGE} and so on in the environment. */
@ConfigMapping(prefix = "kserf")
public interface OperatorProperties {
  /** Image of the agents of SerfClusters that name none. */
  String agentImage();

  /** How often a SerfCluster is reconciled when nothing happens. */
  @WithDefault("15s")
  Duration resync();

  /**
   * How long a kubelet may take to update a changed Secret in its pods: its sync period, a minute
   * by default plus up to half of that at random, and the delay of its watch.
   */
  @WithDefault("2m")
  Duration mountDelay();

  /** How long a key change may be stuck, because a member cannot apply it, until it is undone. */
  @WithDefault("10m")
  Duration keyPatience();

  /** Whether to elect a leader, so that several operators can run. */
  @WithDefault("false")
  boolean leaderElection();

  /** How long after a leader's last renewal of the Lease another operator may take it. */
  @WithDefault("15s")
  Duration leaseDuration();

  /** The node on which the operator runs. If it is gone, another operator takes over sooner. */
  Optional<String> nodeName();

  /** Where the operator runs. */
  @WithDefault("kserf-system")
  String namespace();

  /**
   * The only namespaces whose SerfClusters and other resources are managed, separated by commas;
   * empty for all.
   */
  Optional<Set<String>> watchNamespaces();

  /** The operator's name in Kubernetes Events. */
  @WithDefault("${HOSTNAME:kserf-operator}")
  String instance();
}
