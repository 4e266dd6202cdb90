package io.kserf.healing.actions.fence;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.api.v1alpha1.healing.Fence;
import io.kserf.api.v1alpha1.healing.SerfFence;
import io.kserf.api.v1alpha1.healing.SerfFenceStatus.Phase;
import io.kserf.healing.actions.fence.Choices.Answer;
import io.kserf.healing.actions.fence.Choices.Event;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Visits every state of a fence that can be reached if any one {@link Event} precedes any effect of
 * each pass, and each request gets any {@link Answer}. Between two passes, either no time passes or
 * an hour, which exceeds every delay. {@link FenceWorld} asserts the safety rules.
 */
@Order(1)
class FenceExplorationTest {
  private static final Duration HOUR = Duration.ofHours(1);

  @ParameterizedTest
  @ValueSource(
      strings = {
        FenceWorld.REDFISH,
        "{fenceAgent: {name: fence_a, secretRef: {name: a}}}",
        "{job: {template: {}}}"
      })
  void everyReachableStateIsSafeAndLeadsToTheEnd(String method) {
    var foundOff = FenceWorld.withMethods(method);
    foundOff.setPower(false);
    assertThat(explore(method, FenceWorld.withMethods(method), foundOff))
        .contains(
            Phase.REQUESTED, Phase.TURNING_OFF, Phase.OFF, Phase.TURNING_ON, Phase.ON, Phase.DONE);
  }

  @ParameterizedTest
  @ValueSource(strings = {"volumes", "pods"})
  @Tag("full")
  void aFenceIsSafeAndEndsIfItsReleaseIsAlwaysRefused(String part) {
    var world = FenceWorld.withMethods(FenceWorld.REDFISH);
    world.refused = part;

    assertThat(explore("refused " + part, world)).contains(Phase.OFF, Phase.ON, Phase.DONE);
  }

  @Test
  void noShutdownTaintReleasesAMachineThatRunsItsPods() {
    var stale = FenceWorld.onCloud("");
    stale.hasShutdownTaint = true;
    assertThat(explore("the shutdown taint", FenceWorld.onCloud(""), stale))
        .contains(Phase.OFF, Phase.RELEASED, Phase.DONE);
  }

  /** Returns the phases that were reached. */
  private static Set<Phase> explore(String method, FenceWorld... starts) {
    var open = new ArrayDeque<>(List.of(starts));
    var visited = new HashSet<String>();
    var ending = new HashSet<String>();
    var phases = EnumSet.noneOf(Phase.class);
    while (open.poll() instanceof FenceWorld world) {
      if (world.hasEnded()) {
        continue;
      }
      Optional.ofNullable(world.status().phase()).ifPresent(phases::add);
      requireEnd(world.copy(), ending);
      for (var next : successorsOf(world)) {
        if (visited.add(keyOf(next))) {
          open.add(next);
        }
      }
    }
    System.out.printf("%d states of a fence with %s%n", visited.size(), method);
    return phases;
  }

  /**
   * Between two passes, a cloud can stop the machine and report that, and a link can fail again.
   */
  private static List<FenceWorld> successorsOnCloud(FenceWorld world) {
    var stopped = world.copy();
    stopped.apply(Event.LATE_REQUEST_TAKES_EFFECT);
    stopped.setPower(false);
    var reported = world.copy();
    reported.runCloudController();
    var cutOff = world.copy();
    cutOff.isLinkUp = false;
    // A restore of etcd brings back the Lease and the taint of a machine that is in use again.
    var restored = cutOff.copy();
    restored.letTimePass(HOUR);
    restored.setPower(true);
    restored.runsPods = true;
    return List.of(stopped, reported, cutOff, restored);
  }

  private static List<FenceWorld> successorsOf(FenceWorld world) {
    var later = world.copy();
    later.letTimePass(HOUR);
    var successors = new ArrayList<>(List.of(later));
    if (world.stored.getSpec().fence().acceptShutdownTaint()) {
      successors.addAll(successorsOnCloud(world));
    }
    var choices = new AllChoices();
    do {
      var next = world.copy();
      try {
        next.runPass(choices);
        if (next.hasEnded()) {
          assertThat(next.isOffByFence || next.hasPendingOff).as("a machine is left off").isFalse();
          assertThat(next.marks.taints()).isEmpty();
        }
      } catch (AssertionError e) {
        throw new AssertionError(
            "%s after %s in %s".formatted(e.getMessage(), choices.made, keyOf(world)), e);
      }
      successors.add(next);
    } while (choices.advance());
    return successors;
  }

  /**
   * The link and the method recover, and a user turns on a machine that the fence cannot turn on.
   */
  private static void requireEnd(FenceWorld world, Set<String> ending) {
    var path = new ArrayList<String>();
    world.isLinkUp = true;
    for (int pass = 0; !world.hasEnded() && !ending.contains(keyOf(world)); pass++) {
      path.add(keyOf(world));
      assertThat(pass).as("the fence does not end: %s", path.getLast()).isLessThan(20);
      boolean hasDevice =
          world.stored.getSpec().fence().methods().stream()
              .anyMatch(it -> it.method() instanceof Fence.Device);
      if (!world.isOn
          && (!world.isOffByFence || (!hasDevice && Fences.problemOf(world.stored).isPresent()))) {
        world.setPower(true);
      }
      if (world.runPass(Choices.only(Answer.OBEYS)).toMillis() > 1) {
        world.letTimePass(HOUR);
      }
    }
    ending.addAll(path);
  }

  /** States are equal if they differ only in their texts, or in how long ago an old time was. */
  private static String keyOf(FenceWorld world) {
    var key =
        List.of(
                world.isOn,
                world.isLinkUp,
                world.runsPods,
                world.hasPendingOff,
                world.isOffByFence,
                world.hasShutdownTaint,
                world.marks.taints().size())
            .toString();
    if (!(world.stored instanceof SerfFence fence)) {
      return key;
    }
    var status = world.status();
    Predicate<Instant> isNow = world.now::equals;
    var methods =
        status.methods().stream()
            .map(
                it ->
                    Arrays.asList(
                        it.power(),
                        it.running(),
                        it.turnedOff(),
                        it.failures() > 0,
                        isNow.test(it.onTime()),
                        isNow.test(it.attemptTime()),
                        isNow.test(it.requestTime())))
            .toList();
    var fields =
        Arrays.asList(
            fence.isMarkedForDeletion(),
            Fences.hasFinalizer(fence),
            status.phase(),
            isNow.test(status.phaseTime()),
            world.leaseRenewTime().equals(status.leaseRenewTime()),
            isNow.test(status.untaintedTime()),
            status.refusalTime() != null,
            isNow.test(status.refusalTime()),
            status.releaseFailure() != null,
            status.releaseTime() != null,
            status.returnTime() != null,
            methods);
    return key + fields;
  }

  /** Enumerates all sequences of choices with at most one event, one sequence for each pass. */
  private static final class AllChoices implements Choices {
    final List<Enum<?>> made = new ArrayList<>();
    private int position;

    @Override
    public Event event() {
      boolean hadEvent =
          made.subList(0, position).stream()
              .anyMatch(it -> it instanceof Event && it != Event.NONE);
      return hadEvent ? Event.NONE : (Event) next(Event.NONE);
    }

    @Override
    public Answer answer() {
      return (Answer) next(Answer.OBEYS);
    }

    private Enum<?> next(Enum<?> first) {
      if (position == made.size()) {
        made.add(first);
      }
      return made.get(position++);
    }

    /** Moves to the next sequence, and returns false after the last one. */
    boolean advance() {
      position = 0;
      while (!made.isEmpty()) {
        var last = made.removeLast();
        var values = last.getDeclaringClass().getEnumConstants();
        if (last.ordinal() + 1 < values.length) {
          made.add(values[last.ordinal() + 1]);
          return true;
        }
      }
      return false;
    }
  }
}
