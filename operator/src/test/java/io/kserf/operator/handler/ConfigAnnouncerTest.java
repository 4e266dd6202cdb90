package io.kserf.operator.handler;

import static org.assertj.core.api.Assertions.assertThat;

import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.kserf.api.v1alpha1.messages.HandlerResults;
import io.kserf.operator.handler.ClusterHandlers.PodState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs in virtual time. A call finishes in the next pass, unless its pod hangs. */
class ConfigAnnouncerTest implements ConfigAnnouncer.Effects, ConfigAnnouncer.Call {
  private static final Instant START = Instant.parse("2026-01-01T12:00:00Z");

  private final List<String> log = new ArrayList<>();
  private final List<PodState> pods = new ArrayList<>(List.of(pod("a", true)));
  private Instant now = START;
  private ConfigAnnouncer announcer = new ConfigAnnouncer(Optional.empty(), this, () -> now);

  @Test
  void aPodIsCalledAfterItsRefreshAndThenAtGrowingIntervals() {
    runUntil(90, "v1");

    assertThat(log)
        .containsExactly(
            "0 refresh a",
            "1 call a v1",
            "4 refresh a",
            "5 call a v1",
            "20 refresh a",
            "21 call a v1",
            "84 refresh a",
            "85 call a v1");
  }

  @Test
  void theRepeatsNeverEndAndStayFew() {
    runUntil(Duration.ofDays(365).toSeconds(), "v1");

    assertThat(calls()).hasSize(13).endsWith("22369621 call a v1");
  }

  @Test
  void quickChangesAreCoalescedAndAnEarlierCallDoesNotCountForTheLastOne() {
    List.of("v1", "v2", "v3").forEach(version -> announcer.advance(version, pods));
    runUntil(2, "v3");
    assertThat(announcer.status(pods).results().summary()).isEqualTo("0/1");

    runUntil(4, "v3");

    assertThat(calls()).containsExactly("1 call a v1", "3 call a v3");
    assertThat(announcer.status(pods).results().summary()).isEqualTo("1/1");
  }

  @Test
  void aPodThatWasUnreachableIsCalledWhenItIsBack() {
    pods.set(0, pod("a", false));
    runUntil(600, "v1");
    pods.set(0, pod("a", true));
    runUntil(610, "v1");

    assertThat(log)
        .containsExactly("600 refresh a", "601 call a v1", "604 refresh a", "605 call a v1");
  }

  @Test
  void aPodThatHangsDelaysNoOtherAndAPodThatRefusesIsNamed() {
    pods.addAll(List.of(pod("hangs", true), pod("refuses", true)));
    runUntil(3, "v1");
    runUntil(6, "v2");

    var status = announcer.status(pods);
    assertThat(calls()).contains("4 call a v2");
    assertThat(status.results().summary()).isEqualTo("1/3");
    assertThat(status.results().failures())
        .extracting(HandlerResults.Failure::pod)
        .containsExactly("shop/refuses");
    assertThat(status.announceTime()).isNull();
  }

  @ParameterizedTest
  @CsvSource({"v1, 85 call a v1", "v2, 31 call a v2"})
  void theNextOperatorContinuesTheRepeatsOrAnnouncesAMissedChange(
      String version, String firstCall) {
    runUntil(30, "v1");
    announcer = new ConfigAnnouncer(Optional.of(announcer.status(pods)), this, () -> now);
    log.clear();

    runUntil(90, version);

    assertThat(calls()).startsWith(firstCall);
  }

  private void runUntil(long second, String version) {
    var end = START.plusSeconds(second);
    while (!now.isAfter(end)) {
      var delay = announcer.advance(version, pods);
      assertThat(delay).isPositive();
      now = now.plus(delay);
    }
    now = end;
  }

  private List<String> calls() {
    return log.stream().filter(line -> line.contains("call")).toList();
  }

  private static PodState pod(String name, boolean isReachable) {
    var created = START.minusSeconds(60);
    var pod =
        new SelectedPod(
            "shop",
            name,
            name,
            "node",
            "10.0.0.1",
            Optional.of(80),
            Optional.empty(),
            created,
            true,
            created,
            false,
            false);
    var handler =
        new Receiver.Handler(new ResourceID("reload", "shop"), "uid", created.toString(), null, "");
    return new PodState(Receiver.of(handler, pod), Optional.empty(), isReachable, Optional.empty());
  }

  private void note(String what) {
    log.add(Duration.between(START, now).toSeconds() + " " + what);
  }

  @Override
  public void refresh(List<SelectedPod> refreshed) {
    refreshed.forEach(pod -> note("refresh " + pod.name()));
  }

  @Override
  public ConfigAnnouncer.Call call(List<Receiver> receivers, String version) {
    receivers.forEach(receiver -> note("call %s %s".formatted(receiver.pod().name(), version)));
    return this;
  }

  @Override
  public boolean hasFinished(Delivery.Target target, Instant time) {
    return !target.pod().equals("shop/hangs");
  }

  @Override
  public Optional<HandlerResults.Failure> failureOf(Delivery.Target target) {
    return Optional.of(target.failure(500, "status 500"))
        .filter(_ -> target.pod().equals("shop/refuses"));
  }

  @Override
  public void close() {}
}
