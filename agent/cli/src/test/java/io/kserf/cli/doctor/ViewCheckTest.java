package io.kserf.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.spectator.PeerView;
import io.kserf.spectator.ViewComparison;
import io.kserf.swim.Address;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ViewCheckTest {
  private static final Address A = Address.ipv4(10, 0, 0, 1, 7946);
  private static final Address B = Address.ipv4(10, 0, 0, 2, 7946);

  @Test
  void anAliveMemberThatDoesNotAnswerIsAWarning() {
    var view = new PeerView(new TreeMap<>(Map.of("a", A, "b", B)), new TreeMap<>(), Map.of());
    var comparison = ViewComparison.of(Map.of(A, view), Map.of(B, "no answer in 5 s"), Map.of());

    assertThat(ViewCheck.findings(comparison, List.of()))
        .extracting(finding -> finding.verdict().text() + " " + finding.check())
        .containsExactly("ok views", "warn member b");
    assertThat(ViewCheck.findings(comparison, List.of(B.toString()))).hasSize(1);
  }
}
