package io.kserf.healing.evidence;

import io.kserf.operator.common.util.Instants;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The durations on which the safety of healing rests, apart from those of a policy and of the
 * leader election. The class fails to load if they contradict each other. Intervals that only limit
 * load are defined where they are used.
 */
public final class Timings {
  // Evidence

  /** Evidence expires after this time, because the node may be back by then. */
  public static final Duration EVIDENCE_LIFETIME = Duration.ofSeconds(5);

  /** After a longer gap between two observations, the operator does not know what has happened. */
  public static final Duration MAX_GAP = Duration.ofSeconds(15);

  /** The longest time between two diagnoses while a step may soon be due. */
  public static final Duration URGENT_POLL = Duration.ofMillis(500);

  /** The longest time between two diagnoses while any node is suspect. */
  public static final Duration SUSPECT_POLL = Duration.ofSeconds(2);

  /** The longest time between two diagnoses of a healthy cluster. */
  public static final Duration IDLE_POLL = Duration.ofSeconds(10);

  /** The time between the starts of two port probes, and the duration of an unanswered one. */
  public static final Duration PROBE_INTERVAL = Duration.ofMillis(800);

  /** The result of a port probe counts for this long. */
  public static final Duration PROBE_LIFETIME = Duration.ofSeconds(3);

  /** The time between an answer and the next request for the same Leases. */
  public static final Duration LEASE_READ_PAUSE = Duration.ofMillis(400);

  /** A slower read of Leases proves nothing, because kubelets may have been delayed too. */
  public static final Duration LONGEST_LEASE_READ = Duration.ofSeconds(2);

  /** A renewal may be this late, because of the kubelet's jitter and the API server's latency. */
  public static final Duration LEASE_SLACK = Duration.ofSeconds(3);

  /** A renewal that was sent before a failure may be seen this much later. */
  public static final Duration WATCH_LATENCY = Duration.ofSeconds(1);

  /** Gossip reports a silent machine within this time. */
  public static final Duration GOSSIP_DELAY = Duration.ofSeconds(10);

  /** When a link is back, the kubelet and the agent reconnect within this time. */
  public static final Duration RECONNECT_TIME = Duration.ofSeconds(30);

  /**
   * After a fault of the whole pod network, the last node to recover is not blamed for this long.
   */
  public static final Duration WIDESPREAD_COOLDOWN = Duration.ofSeconds(30);

  /** The addresses of a suspect node's pods are probed for this long after they were read. */
  public static final Duration POD_LIST_LIFETIME = Duration.ofSeconds(15);

  /** A host whose pods are silent counts as alive for this long after its own answer. */
  public static final Duration HOST_ANSWER_LIFETIME = Duration.ofSeconds(3);

  /** After a reboot or an update, a new canary has this long to answer. */
  public static final Duration CANARY_STARTUP_TIME = Duration.ofMinutes(1);

  /** Large packets must be lost for this long, so that several observers have had their turn. */
  public static final Duration LARGE_PACKET_GRACE = Duration.ofSeconds(12);

  /** A kube-proxy whose health port is silent for less than this time may be restarting. */
  public static final Duration PROXY_RESTART_TIME = Duration.ofSeconds(20);

  /** How long a node whose kube-proxy has stopped may fail to reach a Service that has changed. */
  public static final Duration STOPPED_PROXY_GRACE = Duration.ofSeconds(6);

  /**
   * The same for any other node. A proxy may need 45 s to notice that its API server has died, and
   * up to a minute to watch again.
   */
  public static final Duration RUNNING_PROXY_GRACE = Duration.ofMinutes(2);

  // Diagnosis

  /** A port must be silent for this long, because an answer may only be late. */
  public static final Duration MIN_SILENCE = Duration.ofSeconds(3);

  /** The minimum silence after a false alarm. */
  public static final Duration CERTAIN_SILENCE = Duration.ofSeconds(7);

  /** For this long after a false alarm, the node's link is assumed to be slow or unreliable. */
  public static final Duration FALSE_ALARM_MEMORY = Duration.ofMinutes(2);

  /** A node flaps if its machine fails twice within this time. */
  public static final Duration FLAP_WINDOW = Duration.ofMinutes(10);

  /** A kubelet that has just started may renew its Lease this long before it reports a reboot. */
  public static final Duration BOOT_ID_DELAY = Duration.ofSeconds(2);

  /** How long the recovery of a node that is no longer degraded waits for its canary. */
  public static final Duration CANARY_TIMEOUT = Duration.ofMinutes(10);

  // Permission

  /** The nodes of a storm return one after another, so delays start only this long after it. */
  public static final Duration STORM_COOLDOWN = Duration.ofSeconds(30);

  /** A fault of many nodes may start with one, so a degraded node gets no healing for this long. */
  public static final Duration DEGRADED_DELAY = Duration.ofSeconds(15);

  /** kured never removes its annotation from a machine that does not come back from its reboot. */
  public static final Duration LONGEST_REBOOT = Duration.ofMinutes(30);

  /**
   * API servers are often not ready for some seconds after a control plane node has failed. Such a
   * brief loss of the quorum holds a fence without restarting its delay, because a database would
   * otherwise fail over while its old primary still runs.
   */
  public static final Duration BRIEF_QUORUM_LOSS = Duration.ofSeconds(10);

  /**
   * A machine has this long to boot and become Ready. After that it no longer holds other fences,
   * and can count as degraded.
   */
  public static final Duration BOOT_TIME = Duration.ofMinutes(15);

  // Steps

  /**
   * Some tools write back a node's whole list of taints without an optimistic lock. So a taint that
   * changes this soon after the healing's own write was overwritten by mistake, whereas a later
   * change is deliberate.
   */
  public static final Duration OVERWRITE_WINDOW = Duration.ofSeconds(5);

  /**
   * How late an overwritten taint is still restored, if the API server or this operator is slow.
   */
  public static final Duration RESTORE_WINDOW = Duration.ofMinutes(1);

  // Fences

  /** A slow device may take this long to answer after the Node and the quorum were read. */
  public static final Duration OBSERVATION_LIFETIME = Duration.ofSeconds(30);

  /** A Job that starts later than this after its permission must not turn the machine off. */
  public static final Duration JOB_START_LIMIT = Duration.ofSeconds(30);

  /** A fence agent needs a Job to read the power state, so its answer counts for this long. */
  public static final Duration AGENT_ANSWER_LIFETIME = Duration.ofSeconds(30);

  /**
   * How long the word of a Job, a webhook, a cloud controller or a user proves that a machine is
   * off. A restore of etcd takes longer. It can bring back the proof and the old Lease of a machine
   * that has been in use again for hours.
   */
  public static final Duration PROOF_LIFETIME = Duration.ofMinutes(1);

  /** A Lease with a longer duration is a lock and no leader election, so no fence releases it. */
  public static final Duration LONGEST_ELECTION = Duration.ofMinutes(5);

  /** A Secret that reports a running node as off loses its verification after this time. */
  public static final Duration WRONG_SECRET_DELAY = Duration.ofSeconds(15);

  static {
    requireShorter(
        PROBE_INTERVAL.multipliedBy(3), MIN_SILENCE, "a silence must span several probes");
    requireShorter(
        MIN_SILENCE.multipliedBy(2),
        CERTAIN_SILENCE,
        "the longer silence must exceed a round trip with the shorter one as its delay in each direction");
    requireShorter(
        PROBE_INTERVAL.plus(SUSPECT_POLL),
        PROBE_LIFETIME,
        "the next probe must end before the last one expires");
    requireShorter(
        PROBE_LIFETIME, EVIDENCE_LIFETIME, "a probe must not outlast the other evidence");
    requireShorter(
        SUSPECT_POLL.plus(LEASE_READ_PAUSE).plus(LONGEST_LEASE_READ),
        EVIDENCE_LIFETIME,
        "the next read of a Lease must end before the last one expires");
    requireShorter(
        LONGEST_LEASE_READ,
        LEASE_SLACK,
        "an API server that is fast enough to count must not make a renewal late");
    requireShorter(IDLE_POLL, MAX_GAP, "the pause of an idle policy must not count as a gap");
    requireShorter(
        RECONNECT_TIME,
        FALSE_ALARM_MEMORY,
        "a false alarm must be remembered until the node has reconnected");
    requireShorter(
        GOSSIP_DELAY,
        DEGRADED_DELAY,
        "a dead node must be reported before it could be healed as a degraded one");
    requireShorter(
        GOSSIP_DELAY,
        STORM_COOLDOWN,
        "a node that fails again at the end of a storm must be counted before any delay starts");
    requireShorter(
        GOSSIP_DELAY,
        WRONG_SECRET_DELAY,
        "a machine that has just lost its power must not make its Secret look wrong");
    requireShorter(
        JOB_START_LIMIT,
        PROOF_LIFETIME,
        "the proof of a Job that starts at the last moment must still count");
  }

  private Timings() {}

  /** Whether evidence of this time exists, and has not expired. */
  public static boolean isRecent(@Nullable Instant collectedAt, Instant now) {
    return Instants.isWithin(collectedAt, EVIDENCE_LIFETIME, now);
  }

  private static void requireShorter(Duration shorter, Duration longer, String rule) {
    if (shorter.compareTo(longer) >= 0) {
      throw new IllegalStateException(
          "%s, but %s is not shorter than %s".formatted(rule, shorter, longer));
    }
  }
}
