package io.kserf.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kserf.serf.QueryParams;
import io.kserf.swim.Log;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.util.concurrent.Future;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Hundreds of members share the threads of one group. ManyMembersBenchmark measures their cost. */
@Isolated("It counts the sockets of this process.")
class SharedLoopsTest {
  private static final int LOOPS = 2;
  private static final int CLUSTERS = 3;
  private static final int MEMBERS = 100;
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  private final ManyMembers many = new ManyMembers(LOOPS);

  @AfterEach
  void close() {
    many.close();
  }

  @Test
  void hundredsOfMembersOnTwoThreadsFormClustersAndLeaveNothingBehind() {
    many.addCluster(LOOPS);
    // Threads of earlier tests may still be exiting.
    await().atMost(PATIENCE).pollDelay(Duration.ZERO).until(() -> threads().size() == LOOPS);
    List<String> threadsOfFew = threads();
    many.closeMembers();
    long sockets = ProcessFootprint.countSockets();

    for (int i = 0; i < CLUSTERS; i++) {
      many.addCluster(MEMBERS);
    }

    // Gossip alone may miss a few at first; push/pull finds them, a minute later.
    await().atMost(PATIENCE).until(() -> many.missing() <= many.pairs() / 1000);
    assertThat(threads()).isEqualTo(threadsOfFew).hasSize(LOOPS);
    assertThat(ProcessFootprint.countSockets())
        .isGreaterThanOrEqualTo(sockets + 2 * CLUSTERS * MEMBERS);

    many.closeMembers();
    assertThat(ProcessFootprint.countSockets()).isEqualTo(sockets);
    assertThat(threads()).isEqualTo(threadsOfFew);
    assertThat(many.defects()).isEmpty();
  }

  @Test
  void aMemberWhoseGroupHasEndedBeforeItCanStillBeClosed() {
    var group = new NioEventLoopGroup(1);
    Serf serf =
        Serf.create(
            SerfConfig.lan()
                .name("late")
                .bind("127.72.99.1:0")
                .eventLoopGroup(group)
                .log(Log.silent()));
    Query query = serf.query("q", new byte[0], QueryParams.DEFAULT.timeout(Duration.ofHours(1)));
    group.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();

    serf.close();
    serf.close();

    serf.awaitStop();
    assertThatThrownBy(serf::members).hasMessage("this member is closed");
    assertThatThrownBy(query::await).hasMessageStartingWith("the member stopped");
  }

  @Test
  void aCallThatWaitsIsRefusedOnTheLoopBeforeNamesAreResolved() {
    var group = new NioEventLoopGroup(1);
    try (Serf serf =
        Serf.create(
            SerfConfig.lan()
                .name("here")
                .bind("127.72.99.1:0")
                .eventLoopGroup(group)
                .log(Log.silent()))) {
      Future<?> joined = group.submit(() -> serf.join(List.of("nosuch.invalid")));
      Future<?> stopped = group.submit(serf::awaitStop);

      assertThat(joined.awaitUninterruptibly().cause())
          .isInstanceOf(IllegalStateException.class)
          .hasMessageContaining("make it from another thread");
      assertThat(stopped.awaitUninterruptibly().cause()).isInstanceOf(IllegalStateException.class);
    } finally {
      group.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }
  }

  /**
   * Without the JDK's own threads, such as carriers of virtual threads, which come and go with the
   * load.
   */
  private static List<String> threads() {
    return ProcessFootprint.namesOfThreads().stream()
        .filter(name -> name.startsWith("kserf") || name.startsWith(ManyMembers.THREADS))
        .toList();
  }
}
