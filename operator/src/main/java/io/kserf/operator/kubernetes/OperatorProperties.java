package io.kserf.operator.kubernetes;

import io.smallrye.config.ConfigMapping;
import io.smallrye.config.WithDefault;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * The operator's configuration properties. As environment variables they are named like {@code
 * KSERF_AGENT_IMAGE}.
 */
@ConfigMapping(prefix = "kserf")
public interface OperatorProperties {
  /** The agent image for SerfClusters that do not name one. */
  String agentImage();

  /** How often a SerfCluster is reconciled when nothing happens. */
  @WithDefault("15s")
  Duration resync();

  /**
   * How long a kubelet may take to update a changed Secret in its pods. This covers its sync period
   * (one minute by default, plus up to 50% jitter) and the delay of its watch.
   */
  @WithDefault("2m")
  Duration mountDelay();

  /** How long a key change may be blocked by a member before it is rolled back. */
  @WithDefault("10m")
  Duration keyPatience();

  /** Whether to elect a leader, so that several operators can run. */
  @WithDefault("false")
  boolean leaderElection();

  /** How long after a leader's last renewal of the Lease another operator may take it. */
  @WithDefault("15s")
  Duration leaseDuration();

  /**
   * The node that the operator runs on. If that node is lost, another operator takes over sooner.
   */
  Optional<String> nodeName();

  /** The namespace that the operator runs in. */
  @WithDefault("kserf-system")
  String namespace();

  /**
   * A comma-separated list of the namespaces to manage. If it is empty, all namespaces are managed.
   */
  Optional<Set<String>> watchNamespaces();

  /**
   * If this is set, the process only checks whether the operator can be uninstalled, and exits. The
   * value is the command that restores the Helm release after a refusal.
   */
  Optional<String> uninstallCheck();

  /** The operator's name in Kubernetes Events. */
  @WithDefault("${HOSTNAME:kserf-operator}")
  String instance();
}
