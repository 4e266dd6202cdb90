package io.kserf.stork;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.smallrye.stork.api.NoServiceInstanceFoundException;
import io.smallrye.stork.api.ServiceInstance;
import io.smallrye.stork.impl.DefaultServiceInstance;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class HealthyRoundRobinTest {
  private static final List<ServiceInstance> SERVERS = List.of(server(1), server(2), server(3));

  private long now = -Duration.ofSeconds(1).toNanos(); // nanoTime may be negative
  private final HealthyRoundRobin balancer = new HealthyRoundRobin(() -> now);

  private static ServiceInstance server(int number) {
    return new DefaultServiceInstance(number, "10.0.0." + number, 80, false);
  }

  private void pass(Duration time) {
    now += time.toNanos();
  }

  /** Starts a call to this server and leaves it pending. */
  private ServiceInstance callTo(int number) {
    ServiceInstance selected =
        Stream.generate(() -> balancer.selectServiceInstance(SERVERS))
            .filter(server -> server.getId() == number)
            .findFirst()
            .orElseThrow();
    selected.recordStart(true);
    return selected;
  }

  private Set<Long> selected() {
    return Stream.generate(() -> balancer.selectServiceInstance(SERVERS).getId())
        .limit(6)
        .collect(Collectors.toSet());
  }

  @Test
  void eachServerHasItsTurn() {
    assertThat(selected()).containsExactly(1L, 2L, 3L);
  }

  @Test
  void aServerIsPassedOverForFiveSecondsAfterAFailedCall() {
    callTo(2).recordEnd(new IllegalStateException("refused"));

    assertThat(selected()).containsExactly(1L, 3L);
    pass(Duration.ofSeconds(5));
    assertThat(selected()).containsExactly(1L, 2L, 3L);
  }

  @Test
  void soIsAServerThatDoesNotAnswer() {
    callTo(2);
    ServiceInstance answered = callTo(3);
    answered.recordReply();
    answered.recordEnd(null);

    pass(Duration.ofMillis(501));

    assertThat(selected()).containsExactly(1L, 3L);
    pass(Duration.ofSeconds(5));
    assertThat(selected()).containsExactly(1L, 2L, 3L);
  }

  @Test
  void aCallWhoseEndIsNotReportedSaysNothing() {
    balancer.selectServiceInstance(SERVERS).recordStart(false);

    pass(Duration.ofSeconds(1));

    assertThat(selected()).containsExactly(1L, 2L, 3L);
  }

  @Test
  void ifNoServerIsHealthyAllHaveTheirTurn() {
    List.of(1, 2, 3)
        .forEach(number -> callTo(number).recordEnd(new IllegalStateException("refused")));

    assertThat(selected()).containsExactly(1L, 2L, 3L);
  }

  @Test
  void withoutServersThereIsNoInstance() {
    assertThatThrownBy(() -> balancer.selectServiceInstance(List.of()))
        .isInstanceOf(NoServiceInstanceFoundException.class);
  }
}
