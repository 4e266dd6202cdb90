package io.kserf.interop;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kserf.node.Serf;
import io.kserf.node.SerfConfig;
import io.kserf.rpc.RpcClient;
import io.kserf.rpc.RpcOptions;
import io.kserf.serf.ClusterEvent;
import io.kserf.serf.SerfMember;
import io.kserf.spectator.Spectator;
import io.kserf.spectator.SpectatorConfig;
import io.netty.channel.nio.NioEventLoopGroup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Checks that a spectator reports each change in a churning cluster of HashiCorp's agents once and
 * in order, and that the members do not notice it. Run it with {@code kserf-bench soak
 * -Dit.test=SpectatorSoak}. Add {@code -Dsoak.members=200} for a large cluster, or {@code
 * -Dsoak.variants=PLAIN} to run only one variant.
 */
class SpectatorSoak {
  private static final Duration TIME = Duration.ofMinutes(Integer.getInteger("soak.minutes", 60));
  private static final int MEMBERS = Integer.getInteger("soak.members", 3);
  private static final String VARIANTS = System.getProperty("soak.variants", ".*");
  private static final Duration PATIENCE = Duration.ofMinutes(3);
  private static final String EVENT = "soak";

  /**
   * Additional members run in this process, because hundreds of agents would overload one machine.
   */
  private static final int MAX_AGENTS = 6;

  @RegisterExtension final MixedCluster cluster = new MixedCluster();

  private final NioEventLoopGroup group = new NioEventLoopGroup(2);
  private final List<Serf> embedded = new ArrayList<>();
  private final List<String> sentEvents = new CopyOnWriteArrayList<>();
  private final List<String> userEvents = new CopyOnWriteArrayList<>();
  private final List<String> changes = new CopyOnWriteArrayList<>();
  private final List<String> expectedChanges = new ArrayList<>();
  private final List<Double> seconds = new ArrayList<>();

  @ParameterizedTest
  @EnumSource
  void eachChangeIsReportedOnceAndInOrder(SerfVariant variant) throws Exception {
    assumeTrue(variant.name().matches(VARIANTS));
    cluster.inProfile("lan");
    cluster.expectComplaint("Refuting an? (alive|suspect|dead) message|received old event");
    cluster.encryptWith(variant.key());
    AgentPeer first = cluster.plainAgent("member-0", variant.binary());
    var others = new ArrayList<AgentPeer>();
    for (int i = 1; i < Math.min(MEMBERS, MAX_AGENTS); i++) {
      others.add(cluster.plainAgent("member-" + i, variant.binary(), "-join=" + first.address()));
    }
    for (int i = MAX_AGENTS; i < MEMBERS; i++) {
      embedded.add(startEmbedded("embedded-" + i, first, variant.key()));
    }
    MixedCluster.awaitStatuses(first, others, "alive");
    List<String> keys = Stream.of(variant.key()).filter(key -> !key.isEmpty()).toList();
    var config = SpectatorConfig.of(List.of(first.address())).withKeys(keys);
    var options = RpcOptions.of(first.identity().hostAddress().rpcAddress());
    try (var spectator = Spectator.start(config);
        var client = RpcClient.connect(options);
        var sender = Executors.newSingleThreadScheduledExecutor()) {
      spectator.events().subscribe(this::onEvent);
      await().atMost(PATIENCE).until(() -> changes.size() == MEMBERS);
      changes.clear();

      ScheduledFuture<?> sending =
          sender.scheduleAtFixedRate(() -> sendAnEvent(client), 0, 1, TimeUnit.SECONDS);
      var schedule = new Schedule();
      schedule.every(Duration.ofSeconds(5), () -> change(others));
      schedule.run(TIME);
      assertThat(sending.cancel(false)).as("no event was refused").isTrue();

      await().atMost(PATIENCE).until(() -> userEvents.size() >= sentEvents.size());
      assertThat(userEvents).containsExactlyElementsOf(sentEvents);
      assertThat(changes).containsExactlyElementsOf(expectedChanges);
      assertThat(first.members()).hasSize(MEMBERS);
      report(variant);
    }
  }

  private Serf startEmbedded(String name, AgentPeer first, String key) {
    Serf serf =
        Serf.create(
            SerfConfig.lan()
                .name(name)
                .bind(first.address().replaceFirst(":.*", ":0"))
                .encryptKey(key)
                .eventLoopGroup(group)
                .log((_, _) -> {}));
    serf.join(List.of(first.address()));
    return serf;
  }

  @AfterEach
  void closeEmbedded() {
    embedded.forEach(Serf::close);
    group.shutdownGracefully(0, 2, TimeUnit.SECONDS);
  }

  private void sendAnEvent(RpcClient client) {
    sentEvents.add("%06d".formatted(sentEvents.size()));
    client.userEvent(EVENT, sentEvents.getLast().getBytes(UTF_8), false);
  }

  private void onEvent(ClusterEvent event) {
    switch (event) {
      case ClusterEvent.User user -> userEvents.add(new String(user.payload(), UTF_8));
      case ClusterEvent.Members members ->
          members.members().stream()
              .map(SerfMember::name)
              .forEach(name -> changes.add(members.kind().text() + " " + name));
      case ClusterEvent.Query _ -> {}
    }
  }

  /**
   * One member gets a new tag, crashes and restarts. Then the next member leaves and restarts. A
   * member that has just started could not leave in time, because it has too many broadcasts
   * queued.
   */
  private void change(List<AgentPeer> others) {
    int step = expectedChanges.size();
    AgentPeer member = others.get((step / 5 + (step % 5 < 3 ? 0 : 1)) % others.size());
    long began = System.nanoTime();
    String kind =
        switch (step % 5) {
          case 0 -> {
            member.setTag("step", "" + step);
            yield "member-update";
          }
          case 1 -> {
            member.kill();
            yield "member-failed";
          }
          case 3 -> {
            member.leave();
            yield "member-leave";
          }
          default -> {
            member.restart();
            yield "member-join";
          }
        };
    expectedChanges.add(kind + " " + member.name());
    await(expectedChanges.getLast())
        .atMost(PATIENCE)
        .until(() -> changes.size() >= expectedChanges.size());
    seconds.add((System.nanoTime() - began) / 1e9);
  }

  private void report(SerfVariant variant) {
    var latency = MeasuredValues.of(seconds.stream().mapToDouble(value -> value));
    System.err.printf(
        "==> %s, %d members, %d min: %d events and %d changes, each once and in order; changes seen after %.1f s (median), %.1f s (longest)%n",
        variant,
        MEMBERS,
        TIME.toMinutes(),
        userEvents.size(),
        changes.size(),
        latency.at(0.5),
        latency.at(1));
  }
}
