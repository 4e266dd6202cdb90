package io.kserf.node;

import static org.awaitility.Awaitility.await;

import io.kserf.serf.SerfException;
import io.kserf.serf.SerfMember;
import io.kserf.swim.Log.Level;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * Clusters of many members, which all share the threads of one group and one {@link
 * IdentityInterner}.
 */
final class ManyMembers implements AutoCloseable {
  static final String THREADS = "members";

  private final NioEventLoopGroup group;
  private final IdentityInterner identities = new IdentityInterner();
  private final List<List<Serf>> clusters = new ArrayList<>();
  private final AtomicInteger warnings = new AtomicInteger();
  private final Queue<String> defects = new ConcurrentLinkedQueue<>();

  ManyMembers(int threads) {
    group = new NioEventLoopGroup(threads, new DefaultThreadFactory(THREADS));
  }

  /** Starts one cluster; each member joins through the first one, one after the other. */
  void addCluster(int members) {
    String address = "127.72.%d.1:0".formatted(clusters.size() + 1);
    var cluster = new ArrayList<Serf>();
    clusters.add(cluster);
    for (int i = 0; i < members; i++) {
      Serf serf =
          Serf.create(
              SerfConfig.lan()
                  .name("p%d-m%d".formatted(clusters.size(), i))
                  .bind(address)
                  .tag("role", "members")
                  .eventLoopGroup(group)
                  .identities(identities)
                  .log(this::count));
      cluster.add(serf);
      join(serf, cluster.getFirst());
    }
  }

  /** A seed refuses further streams while too many members exchange their state with it. */
  private static void join(Serf serf, Serf seed) {
    await("a join")
        .pollDelay(Duration.ZERO)
        .ignoreExceptionsInstanceOf(SerfException.class)
        .atMost(Members.SOON)
        .until(() -> serf.join(Members.addressOf(seed)) == 1);
  }

  private void count(Level level, Supplier<String> message) {
    // Warnings are only counted, because thousands of members on a busy machine log a lot.
    if (level.compareTo(Level.WARN) >= 0) {
      warnings.incrementAndGet();
      String line = message.get();
      if (line.contains("internal error")) {
        defects.add(line);
      }
    }
  }

  List<Serf> members() {
    return clusters.stream().flatMap(List::stream).toList();
  }

  /** How many pairs of members of one cluster do not see each other as alive. */
  long missing() {
    long missing = 0;
    for (List<Serf> cluster : clusters) {
      for (Serf serf : cluster) {
        missing += cluster.size() - serf.members().stream().filter(SerfMember::isAlive).count();
      }
    }
    return missing;
  }

  /** Returns the value of {@link #missing} if no member knew any other. */
  long pairs() {
    return clusters.stream().mapToLong(cluster -> (long) cluster.size() * cluster.size()).sum();
  }

  /** The number of warnings that the members have logged. */
  int warnings() {
    return warnings.get();
  }

  /** Logged internal errors, which nothing outside the members may cause. */
  List<String> defects() {
    return List.copyOf(defects);
  }

  /** Closes the members, 50 at a time, and leaves the group running. */
  void closeMembers() {
    try (ExecutorService closers = Executors.newFixedThreadPool(50, Thread.ofVirtual().factory())) {
      List<Future<?>> closing = new ArrayList<>();
      members().forEach(serf -> closing.add(closers.submit(serf::close)));
      for (Future<?> future : closing) {
        future.get();
      }
    } catch (Exception e) {
      throw new AssertionError("a member could not be closed", e);
    }
    clusters.clear();
  }

  @Override
  public void close() {
    closeMembers();
    group.shutdownGracefully(0, 2, TimeUnit.SECONDS).syncUninterruptibly();
  }
}
