package io.kserf.node.loop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kserf.node.Members;
import io.kserf.serf.SerfException;
import io.kserf.swim.SwimException;
import io.kserf.swim.runtime.CompletionHandler;
import io.netty.channel.nio.NioEventLoopGroup;
import java.util.ArrayList;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class EngineEventLoopTest {
  private final EngineEventLoop loop = EngineEventLoop.of("web1", null);

  @AfterEach
  void close() {
    loop.close().join();
  }

  @Test
  void aCallRunsOnTheMembersThread() {
    assertThat(loop.call(() -> Thread.currentThread().getName())).startsWith("kserf-web1");
    assertThat(loop.call(() -> loop.call(() -> 7))).isEqualTo(7);
  }

  @Test
  void aFailureOfTheEngineIsThrownToTheCallerWithItsMessage() {
    assertThatThrownBy(
            () ->
                loop.await(
                    (CompletionHandler<String> done) -> done.failed(new SwimException("no"))))
        .isInstanceOf(SerfException.class)
        .hasMessage("no")
        .hasStackTraceContaining("EngineEventLoopTest");
  }

  @Test
  void anUnexpectedExceptionIsReportedAsAnInternalError() {
    assertThatThrownBy(
            () ->
                loop.run(
                    () -> {
                      throw new IllegalStateException("broken");
                    }))
        .isInstanceOf(SerfException.class)
        .hasMessage("internal error: java.lang.IllegalStateException: broken (please report it)");
  }

  /** For instance after the jars of a running process were replaced. */
  @Test
  void anErrorIsThrownToTheWaitingCaller() {
    assertThatThrownBy(
            () ->
                loop.run(
                    () -> {
                      throw new NoClassDefFoundError("io/kserf/Gone");
                    }))
        .isInstanceOf(SerfException.class)
        .hasMessageContaining("NoClassDefFoundError: io/kserf/Gone");
  }

  @Test
  void waitingOnTheLoopItselfIsRefused() {
    assertThatThrownBy(() -> loop.run(() -> loop.await((CompletionHandler<String> done) -> {})))
        .hasMessageContaining("make it from another thread");
  }

  @Test
  void waitingCallersFailWhenTheLoopCloses() {
    var outcome = new CompletableFuture<Object>();
    var started = new CompletableFuture<Void>();
    Thread.ofVirtual()
        .start(
            () -> {
              try {
                outcome.complete(
                    loop.await((CompletionHandler<String> done) -> started.complete(null)));
              } catch (SerfException e) {
                outcome.complete(e.getMessage());
              }
            });
    await().until(started::isDone);

    loop.close().join();

    assertThat(outcome.orTimeout(1, TimeUnit.MINUTES).join()).isEqualTo("this member is closed");
    assertThatThrownBy(() -> loop.call(() -> 1)).hasMessage("this member is closed");
  }

  @Test
  void asynchronousTasksRunInOrderAndFailWithTheReason() {
    var done = new ArrayList<Integer>();
    var first = loop.start((CompletionHandler<Boolean> end) -> end.succeeded(done.add(1)));
    var second =
        loop.start((CompletionHandler<Boolean> end) -> end.failed(new SwimException("no")));
    var third = loop.start((CompletionHandler<Boolean> end) -> end.succeeded(done.add(3)));

    assertThat(third.join()).isTrue();
    assertThat(first).isCompleted();
    assertThat(second).isCompletedExceptionally();
    assertThat(second.exceptionNow()).isInstanceOf(SwimException.class).hasMessage("no");
    assertThat(done).containsExactly(1, 3);

    loop.close().join();
    assertThat(loop.start((CompletionHandler<Boolean> end) -> end.succeeded(true)).exceptionNow())
        .hasMessage("this member is closed");
  }

  @Test
  void noThreadOfItsOwnIsLeft() {
    Thread thread = loop.call(Thread::currentThread);

    loop.close().join();

    await().atMost(Members.SOON).until(() -> !thread.isAlive());
  }

  @Test
  void aSharedGroupIsLeftRunning() throws Exception {
    var group = new NioEventLoopGroup(1);
    try {
      EngineEventLoop shared = EngineEventLoop.of("web2", group);
      shared.close().join();
      assertThat(group.submit(() -> 1).get(1, TimeUnit.MINUTES)).isEqualTo(1);
    } finally {
      group.shutdownGracefully(0, 1, TimeUnit.SECONDS).sync();
    }
  }
}
