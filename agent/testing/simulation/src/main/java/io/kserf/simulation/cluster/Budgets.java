package io.kserf.simulation.cluster;

import io.kserf.serf.QueueDepths;
import io.kserf.swim.Pacing;
import java.util.Arrays;

/**
 * Checks that queues stay within their bounds, and that each member's traffic stays within its
 * budget.
 */
final class Budgets implements Oracle {
  private static final String QUEUES = "queues stay within their bounds";
  private static final String BYTES = "traffic stays within its budget";
  private static final int MAX_BROADCASTS = 65_536;
  private static final int MAX_MESSAGES = 4_096;

  /**
   * Serf sends one packet to each of three peers, 5 to 20 times per second. Each answered or
   * forwarded ping adds one packet. That makes at most a few dozen per second, because few members
   * probe the same target at once.
   */
  private static final int SERFS_BYTES_PER_SECOND = (20 * 3 + 150) * 1_500;

  /** The budget may be spent at once after a pause. */
  private static final int EXTRA_BYTES_PER_SECOND = 2 * Pacing.EXTRA_BYTES_PER_SECOND;

  private final VirtualCluster cluster;
  private long[] sent = new long[0];

  Budgets(VirtualCluster cluster) {
    this.cluster = cluster;
  }

  @Override
  public void inspect() {
    int hosts = cluster.hosts().size();
    if (sent.length < hosts) {
      sent = Arrays.copyOf(sent, hosts);
    }
    for (int host = 0; host < hosts; host++) {
      long total = cluster.host(host).traffic().datagramBytesSent();
      long sentThisSecond = total - sent[host];
      sent[host] = total;
      if (sentThisSecond > SERFS_BYTES_PER_SECOND + EXTRA_BYTES_PER_SECOND) {
        throw new OracleViolatedException(
            BYTES, "n%d has sent %d bytes of UDP in one second".formatted(host, sentThisSecond));
      }
      if (cluster.host(host).isRunning()) {
        checkQueues(host, cluster.process(host).serf().queueDepths());
      }
    }
  }

  static void checkQueues(int host, QueueDepths depths) {
    if (depths.membership() > MAX_BROADCASTS
        || depths.intents() > MAX_MESSAGES
        || depths.events() > MAX_MESSAGES
        || depths.queries() > MAX_MESSAGES) {
      throw new OracleViolatedException(QUEUES, "n%d has %s waiting".formatted(host, depths));
    }
  }
}
