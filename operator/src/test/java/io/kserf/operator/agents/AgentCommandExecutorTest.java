package io.kserf.operator.agents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.rpc.RpcException;
import io.kserf.swim.EncryptionMismatch;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class AgentCommandExecutorTest {
  private static final AgentCommand JOIN = new AgentCommand.Join("a", List.of("b:7946"));

  private static final List<AgentCommand> MANY =
      IntStream.range(0, AgentCommandExecutor.MAX_CONCURRENT * 2)
          .<AgentCommand>mapToObj(i -> new AgentCommand.Join("a" + i, List.of("b:7946")))
          .toList();

  private final List<AgentCommand> executed = new CopyOnWriteArrayList<>();
  private final AtomicInteger ended = new AtomicInteger();
  private final AtomicLong now = new AtomicLong();

  @Test
  void aRunningCommandIsNotStartedAgain() {
    var busy = new CountDownLatch(1);
    var agentCommandExecutor =
        executor(
            command -> {
              executed.add(command);
              await().until(() -> busy.getCount() == 0);
            });

    agentCommandExecutor.submit(List.of(JOIN));
    agentCommandExecutor.submit(List.of(JOIN));
    busy.countDown();

    await().until(() -> ended.get() == 1);
    assertThat(executed).containsExactly(JOIN);
  }

  @Test
  void commandsForThousandsOfAgentsAreExecutedInBatches() {
    var busy = new CountDownLatch(1);
    var agentCommandExecutor =
        executor(
            command -> {
              executed.add(command);
              await().until(() -> busy.getCount() == 0);
            });

    agentCommandExecutor.submit(MANY);
    agentCommandExecutor.submit(MANY);

    await().until(() -> executed.size() == AgentCommandExecutor.MAX_CONCURRENT);
    busy.countDown();
    await().until(() -> ended.get() == AgentCommandExecutor.MAX_CONCURRENT);

    agentCommandExecutor.submit(MANY);

    await().until(() -> ended.get() == MANY.size());
    assertThat(executed).containsExactlyInAnyOrderElementsOf(MANY);
  }

  @Test
  void commandsThatWaitAreExecutedBeforeOthersAreRepeated() {
    var agentCommandExecutor = executor(executed::add);
    agentCommandExecutor.submit(MANY);
    await().until(() -> ended.get() == AgentCommandExecutor.MAX_CONCURRENT);

    now.addAndGet(Duration.ofSeconds(3).toNanos()); // The first batch is due again.
    agentCommandExecutor.submit(MANY);

    await().until(() -> ended.get() == MANY.size());
    assertThat(executed).containsExactlyInAnyOrderElementsOf(MANY);
  }

  @Test
  void aFailureIsReportedUntilTheCommandIsNoLongerSubmitted() {
    var agentCommandExecutor =
        executor(
            command -> {
              throw new RpcException("no route to host");
            });

    agentCommandExecutor.submit(List.of(JOIN));

    await().until(() -> ended.get() == 1);
    assertThat(agentCommandExecutor.failures())
        .containsExactly(
            new AgentCommandExecutor.Failure(
                "a", "a cannot join b:7946: no route to host", EncryptionMismatch.NONE));
    agentCommandExecutor.submit(List.of());
    assertThat(agentCommandExecutor.failures()).isEmpty();
  }

  @Test
  void aFailedCommandIsRetriedAfterAPauseAndNotBefore() {
    var agentCommandExecutor =
        executor(
            command -> {
              executed.add(command);
              throw new RpcException("no route to host");
            });
    agentCommandExecutor.submit(List.of(JOIN));
    await().until(() -> ended.get() == 1);

    now.addAndGet(Duration.ofSeconds(14).toNanos());
    agentCommandExecutor.submit(List.of(JOIN));
    now.addAndGet(Duration.ofSeconds(1).toNanos());
    agentCommandExecutor.submit(List.of(JOIN));

    await().until(() -> ended.get() == 2);
    assertThat(executed).hasSize(2);
  }

  @Test
  void aSuccessfulCommandIsRepeatedOnlyAfterAPause() {
    var agentCommandExecutor = executor(executed::add);
    agentCommandExecutor.submit(List.of(JOIN));
    await().until(() -> ended.get() == 1);

    now.addAndGet(Duration.ofSeconds(2).toNanos());
    agentCommandExecutor.submit(List.of(JOIN));
    now.addAndGet(Duration.ofSeconds(1).toNanos());
    agentCommandExecutor.submit(List.of(JOIN));

    await().until(() -> ended.get() == 2);
    assertThat(executed).hasSize(2);
  }

  private AgentCommandExecutor executor(Consumer<AgentCommand> action) {
    return new AgentCommandExecutor(action, ended::incrementAndGet, now::get);
  }
}
