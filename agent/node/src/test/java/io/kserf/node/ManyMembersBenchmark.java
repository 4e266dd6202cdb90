package io.kserf.node;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

/**
 * Measures what thousands of members cost one process, and prints the measurements. Asserts only
 * that the members see each other:
 *
 * <pre>{@code
 * agent/bin/kserf-bench many-members [-Dmany.clusters=20] [-Dmany.members=100]
 * }</pre>
 */
class ManyMembersBenchmark {
  private static final int CLUSTERS = Integer.getInteger("many.clusters", 20);
  private static final int MEMBERS = Integer.getInteger("many.members", 100);
  private static final int LOOPS = 2;
  private static final Duration WATCHED = Duration.ofSeconds(30);

  @Test
  void thousandsOfMembersInOneProcess() throws Exception {
    int all = CLUSTERS * MEMBERS;
    ProcessFootprint before = ProcessFootprint.now();
    try (var many = new ManyMembers(LOOPS)) {
      long start = System.nanoTime();
      for (int i = 0; i < CLUSTERS; i++) {
        many.addCluster(MEMBERS);
      }
      long started = System.nanoTime();
      long nearly = awaitMissing(many, many.pairs() / 1000);
      long complete = awaitMissing(many, 0);
      long idleCpu = cpuOf(WATCHED);
      ProcessFootprint running = ProcessFootprint.now();
      int warnings = many.warnings();
      long closing = System.nanoTime();
      many.closeMembers();
      long closed = System.nanoTime();
      ProcessFootprint after = ProcessFootprint.now();

      print("members", "%d in %d clusters of %d, %d event loops", all, CLUSTERS, MEMBERS, LOOPS);
      print("started and joined", "%.1f s", seconds(started - start));
      print("99.9 % see each other", "after another %.1f s", seconds(nearly - started));
      print("all do, after push/pull", "after another %.1f s", seconds(complete - nearly));
      print("heap", "%.1f kB a member", perMember(before.heapBytes(), running.heapBytes(), all));
      print("Netty's buffers", "%.1f MB in all", running.bufferBytes() / 1e6);
      print("sockets", "%d, before %d", running.sockets(), before.sockets());
      print("threads", "%d, before %d", running.threads().size(), before.threads().size());
      print(
          "CPU of a cluster at rest",
          "%.2f cores over %d s",
          idleCpu / (double) WATCHED.toNanos(),
          WATCHED.toSeconds());
      print("closed", "in %.1f s", seconds(closed - closing));
      print(
          "left behind",
          "%d sockets, threads %s",
          after.sockets() - before.sockets(),
          after.threads().stream().filter(name -> !before.threads().contains(name)).toList());
      print("warnings", "%d", warnings);
    }
  }

  /** Waits until at most the given number of entries are missing from the member lists. */
  private static long awaitMissing(ManyMembers many, long atMost) {
    await()
        .atMost(Duration.ofMinutes(10))
        .pollInterval(Duration.ofSeconds(1))
        .until(() -> many.missing() <= atMost);
    return System.nanoTime();
  }

  private static long cpuOf(Duration time) throws InterruptedException {
    long cpu = ProcessFootprint.cpuNanosNow();
    new CountDownLatch(1).await(time.toSeconds(), SECONDS);
    return ProcessFootprint.cpuNanosNow() - cpu;
  }

  private static double perMember(long before, long now, int members) {
    return (now - before) / 1e3 / members;
  }

  private static double seconds(long nanos) {
    return nanos / 1e9;
  }

  private static void print(String what, String format, Object... values) {
    System.out.printf("%-26s %s%n", what, format.formatted(values));
  }
}
