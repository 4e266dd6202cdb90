package io.kserf.simulation;

import static io.kserf.serf.ClusterEvent.Members.Kind.FAILED;
import static io.kserf.serf.ClusterEvent.Members.Kind.REACHABLE;
import static io.kserf.serf.ClusterEvent.Members.Kind.UNREACHABLE;
import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.serf.ClusterEvent;
import io.kserf.serf.ClusterEvent.Members.Kind;
import io.kserf.serf.SerfMember;
import io.kserf.simulation.cluster.SerfProcess;
import io.kserf.simulation.cluster.VirtualCluster;
import io.kserf.swim.Pacing;
import io.kserf.swim.SwimConfig;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks when a slow member is reported as unreachable, and when it is declared failed. */
class UnreachableTest {
  private static final int SEEDS = 10;
  private static final Duration LONG_ENOUGH = Duration.ofSeconds(30);

  /** A cluster whose second host is about to suffer a fault. */
  private static final class Trial {
    private final VirtualCluster cluster;
    private final VirtualHost<SerfProcess> victim;

    /** The member events of all members from now on. */
    private final List<Kind> events = new ArrayList<>();

    Trial(long seed, int size, UnaryOperator<SwimConfig> settings) {
      cluster = new VirtualCluster(seed, size, settings);
      cluster.form(Duration.ofMillis(100));
      cluster.run(LONG_ENOUGH.plusMillis(cluster.network().random().nextInt(5_000)));
      victim = cluster.host(1);
      cluster.watch(
          (_, event) -> {
            if (event instanceof ClusterEvent.Members members) {
              events.add(members.kind());
            }
          });
    }

    long count(Kind kind) {
      return events.stream().filter(kind::equals).count();
    }

    /** How many other members list the victim as unreachable. */
    long unreachableFor() {
      return cluster.hosts().stream()
          .filter(VirtualHost::isRunning)
          .flatMap(host -> host.process().serf().members().stream())
          .filter(SerfMember::isUnreachable)
          .filter(member -> member.name().equals(victim.name()))
          .count();
    }

    void runMillis(long millis) {
      cluster.run(Duration.ofMillis(millis));
    }
  }

  private static void trials(int size, Consumer<Trial> check) {
    trials(size, config -> config, check);
  }

  private static void trials(int size, UnaryOperator<SwimConfig> settings, Consumer<Trial> check) {
    for (long seed = 0; seed < SEEDS; seed++) {
      try {
        check.accept(new Trial(seed, size, settings));
      } catch (AssertionError e) {
        throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 5, 20})
  void aMachineWithoutPowerIsUnreachableEarlyAndFailsAfterTheFailureTimeout(int size) {
    trials(
        size,
        trial -> {
          trial.victim.losePower();
          trial.runMillis(2_200);
          assertThat(trial.unreachableFor()).isEqualTo(size - 1);

          trial.runMillis(2_750);
          assertThat(trial.events).containsOnly(UNREACHABLE);

          trial.runMillis(1_100);
          assertThat(trial.count(FAILED)).isEqualTo(size - 1);
          assertThat(trial.events).doesNotContain(REACHABLE);
          assertThat(trial.unreachableFor()).isZero();
        });
  }

  @ParameterizedTest
  @CsvSource({
    "LAN, 2, 3000",
    "LAN, 3, 3000",
    "LAN, 5, 1600",
    "LAN, 5, 3000",
    "LAN, 20, 3000",
    "WAN, 5, 15000",
    "LOCAL, 5, 2500",
    "FAST, 5, 400"
  })
  void noMemberFailsBecauseOfASlowLink(SwimConfig.Profile profile, int size, long delayMillis) {
    trials(
        size,
        lan -> SwimConfig.of(profile, lan.name(), lan.advertise()),
        trial -> {
          trial.cluster.network().setDelay(trial.victim, Duration.ofMillis(delayMillis));
          trial.runMillis(20 * delayMillis);
          assertThat(trial.events).doesNotContain(FAILED);
          assertThat(trial.count(UNREACHABLE)).as("only when the delay starts").isLessThan(size);
          assertThat(trial.unreachableFor()).isZero();
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {700, 1800, 3000})
  void aMachineBehindASlowLinkIsNotUnreachableWhenItsProcessCrashes(int delayMillis) {
    trials(
        5,
        trial -> {
          trial.cluster.network().setDelay(trial.victim, Duration.ofMillis(delayMillis));
          trial.cluster.run(LONG_ENOUGH);
          trial.events.clear();

          trial.victim.crash();
          trial.cluster.run(LONG_ENOUGH);

          assertThat(trial.events).containsOnly(FAILED);
        });
  }

  @Test
  void membersWithSerfsTimeoutsGetTheRefutationInTimeToo() {
    trials(
        5,
        config ->
            List.of("n3", "n4").contains(config.name())
                ? config.withPacing(Pacing.SERF).withExtendedDetection(false)
                : config,
        trial -> {
          trial.cluster.network().setDelay(trial.victim, Duration.ofSeconds(3));
          trial.cluster.run(LONG_ENOUGH);
          assertThat(trial.events).doesNotContain(FAILED);
        });
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 5, 20})
  void aShortOutageIsNoFailureAndItsAlarmEndsWithinASecond(int size) {
    trials(
        size,
        trial -> {
          trial.cluster.network().interrupt(trial.victim, Duration.ofMillis(3_500));
          trial.runMillis(3_500);
          assertThat(trial.unreachableFor()).isEqualTo(size - 1);

          trial.runMillis(1_000);
          assertThat(trial.unreachableFor()).isZero();

          trial.cluster.run(LONG_ENOUGH);
          assertThat(trial.events).containsOnly(UNREACHABLE, REACHABLE);
        });
  }

  @Test
  void aLongerFailureTimeoutDelaysOnlyTheFailure() {
    trials(
        5,
        config -> config.withFailureTimeout(LONG_ENOUGH),
        trial -> {
          trial.victim.losePower();
          trial.runMillis(2_200);
          assertThat(trial.unreachableFor()).isEqualTo(4);

          trial.runMillis(27_700);
          assertThat(trial.events).containsOnly(UNREACHABLE);

          trial.runMillis(1_200);
          assertThat(trial.count(FAILED)).isEqualTo(4);
        });
  }

  @Test
  void aCrashedProcessFailsEarlyAndIsNeverUnreachable() {
    trials(
        5,
        trial -> {
          trial.victim.crash();
          trial.runMillis(2_200);
          assertThat(trial.events).containsExactly(FAILED, FAILED, FAILED, FAILED);
        });
  }

  @Test
  void aPausedProcessIsNotUnreachable() {
    trials(
        5,
        trial -> {
          trial.victim.pause(Duration.ofSeconds(10));
          trial.cluster.run(LONG_ENOUGH);
          assertThat(trial.events).isEmpty();
        });
  }

  /** Only the member's kernel answers, and the answer arrives after the probe timeout. */
  @Test
  void aLateConnectionKeepsAPausedProcessFromFailing() {
    trials(
        5,
        trial -> {
          trial.cluster.network().setDelay(trial.victim, Duration.ofMillis(500));
          trial.victim.pause(Duration.ofSeconds(10));
          trial.cluster.run(LONG_ENOUGH);
          assertThat(trial.events).doesNotContain(FAILED);
        });
  }

  @Test
  void aMemberThatCanOnlySendFails() {
    trials(
        5,
        trial -> {
          trial.cluster.network().setDeaf(trial.victim, true);
          trial.runMillis(12_000);
          assertThat(trial.cluster.process(0).count(FAILED, trial.victim.name())).isOne();
        });
  }
}
