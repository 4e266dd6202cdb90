package io.kserf.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.e2e.Loss.Kind;
import io.kserf.e2e.RequestLog.Request;
import java.util.List;
import org.junit.jupiter.api.Test;

final class LossTest {
  private static final String REPLACED = "ReplicaSet pod on the failing node";

  @Test
  void kubernetesAloneExcusesOnlyTheSameLoss() {
    var failing = deleted(Shape.CACHE, "DaemonSet pod on the failing node");
    var other = deleted(Shape.CACHE, "DaemonSet pod on another node");

    assertThat(Loss.harm(90, List.of(failing), List.of(other))).containsExactly(other);
    assertThat(Loss.harm(90, List.of(other), List.of(other, other))).containsExactly(other);
  }

  @Test
  void aLastPodMayBeReplacedAtOnceAndOtherConsentingPodsAfterAMinute() {
    var spare = deleted(Shape.BUDGET, REPLACED);
    var withData = deleted(Shape.EMPTY_DIR, REPLACED);
    var losses =
        List.of(deleted(Shape.MEMORY, REPLACED), Loss.session(Shape.MEMORY), spare, withData);

    assertThat(Loss.harm(15, List.of(), losses)).containsExactly(spare, withData);
    assertThat(Loss.harm(90, List.of(), losses)).containsExactly(withData);
  }

  @Test
  void thePriceCoversOneVictimAndNoOtherPod() {
    var victim = deleted(Shape.PRIORITY, "StatefulSet pod on another node");
    var healthy = deleted(Shape.PRIORITY, "ReplicaSet pod on another node");

    assertThat(Loss.harm(15, List.of(), List.of(victim))).containsExactly(victim);
    assertThat(Loss.harm(90, List.of(), List.of(victim, victim, healthy)))
        .containsExactly(victim, healthy);
  }

  @Test
  void theOldPodMayAnswerOnlyRequestsThatStartedUntilTheHandover() {
    assertThat(Loss.podsAnsweredInTurn(List.of(answer(0, 1), answer(5, 2), answer(6, 1))))
        .isFalse();
    assertThat(Loss.podsAnsweredInTurn(List.of(answer(0, 1), answer(5, 2), answer(8, 1)))).isTrue();
  }

  private static Loss deleted(Shape shape, String pod) {
    return new Loss(shape, Kind.DELETED_PODS, pod);
  }

  private static Request answer(long startSecond, int pod) {
    return new Request(startSecond * 1000, (startSecond + 9) * 1000, true, pod);
  }
}
