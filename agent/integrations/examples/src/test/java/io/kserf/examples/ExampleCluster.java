package io.kserf.examples;

import static org.awaitility.Awaitility.await;

import io.kserf.node.Serf;
import io.kserf.node.SerfConfig;
import io.kserf.serf.SerfMember;
import java.time.Duration;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * The cluster of one test, on its own loopback addresses. Its members are closed after the test.
 */
final class ExampleCluster implements AfterEachCallback {
  /**
   * Usually one to five seconds are enough. But the local profile sends each change only twice: a
   * member that misses both by chance receives it with the next push/pull, 15 s later, and a
   * suspicion without confirmations lasts for 18 s.
   */
  static final Duration SOON = Duration.ofSeconds(60);

  private final String network;
  private final List<Serf> members = new ArrayList<>();
  private final List<String> log = new CopyOnWriteArrayList<>();
  private int addresses;

  /**
   * @param network the first three numbers of its members' addresses
   */
  ExampleCluster(String network) {
    this.network = network;
  }

  /** A config that binds the next address. */
  SerfConfig config(String name) {
    addresses++;
    return SerfConfig.local()
        .name(name)
        .bind("%s.%d:0".formatted(network, addresses))
        .broadcastTimeout(SOON)
        .log(
            (level, message) ->
                log.add("%s %s: %s %s".formatted(LocalTime.now(), name, level, message.get())));
  }

  Serf start(String name) {
    return start(name, config -> config);
  }

  /** A member that has joined the others. */
  Serf start(String name, UnaryOperator<SerfConfig> changes) {
    Serf serf = Serf.create(changes.apply(config(name)));
    members.add(serf);
    join(serf);
    return serf;
  }

  /**
   * Joins the first member. The local profile waits for one second only: a busy host takes longer.
   */
  void join(Serf serf) {
    await().atMost(SOON).ignoreExceptions().until(() -> serf.join(List.of(seed())) == 1);
  }

  String seed() {
    return members.getFirst().localMember().address().toString();
  }

  static boolean sees(Serf observer, String name) {
    return observer.member(name).filter(SerfMember::isAlive).isPresent();
  }

  static void soon(ThrowingRunnable assertion) {
    await().atMost(SOON).untilAsserted(assertion);
  }

  @Override
  public void afterEach(ExtensionContext context) {
    members.forEach(Serf::close);
    if (context.getExecutionException().isPresent()) {
      log.forEach(System.err::println);
    }
  }
}
