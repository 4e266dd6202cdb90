package io.kserf.daemon.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Test;

class RecentIntervalsTest {
  private static final Instant START = Instant.parse("2026-11-24T14:40:09.500Z");

  private final SetClock clock = new SetClock();
  private final RecentIntervals recent = new RecentIntervals(clock);

  private static final class SetClock extends Clock {
    private Instant now = START;

    @Override
    public Instant instant() {
      return now;
    }

    @Override
    public ZoneId getZone() {
      return ZoneOffset.UTC;
    }

    @Override
    public Clock withZone(ZoneId zone) {
      throw new UnsupportedOperationException();
    }
  }

  private void pass(Duration time) {
    clock.now = clock.now.plus(time);
  }

  private List<String> lines() {
    var text = new IntervalText(MetricNames.ofOneHost(), START, ZoneId.of("UTC"));
    return text.of(recent.completed()).lines().toList();
  }

  @Test
  void anIntervalBeginsAtARoundTimeAndIsReportedOnceItIsOver() {
    recent.count("serf.member.join", 1);
    pass(Duration.ofMillis(499));
    assertThat(lines()).isEmpty();
    pass(Duration.ofMillis(1));
    assertThat(lines())
        .containsExactly(
            "[2026-11-24 14:40:00 +0000 UTC][C] 'serf-agent.serf.member.join': Count: 1 Sum: 1.000 LastUpdated: 2026-11-24 14:40:09.5 +0000 UTC m=+0.000000000");
  }

  @Test
  void kindsAreInTheOrderOfGoMetricsAndOnlyWhatVariesHasADeviation() {
    recent.sample("memberlist.gossip", 1);
    pass(Duration.ofMillis(20));
    recent.sample("memberlist.gossip", 3);
    recent.count("memberlist.udp.sent", 100);
    recent.count("memberlist.udp.sent", 100);
    recent.gauge("memberlist.health.score", 2);
    recent.gauge("memberlist.health.score", 1);
    pass(Duration.ofSeconds(10));
    String time = "[2026-11-24 14:40:00 +0000 UTC]";
    String last = " LastUpdated: 2026-11-24 14:40:09.52 +0000 UTC m=+0.020000000";
    assertThat(lines())
        .containsExactly(
            time + "[G] 'serf-agent.memberlist.health.score': 1.000",
            time + "[C] 'serf-agent.memberlist.udp.sent': Count: 2 Sum: 200.000" + last,
            time
                + "[S] 'serf-agent.memberlist.gossip': Count: 2 Min: 1.000 Mean: 2.000 Max: 3.000"
                + " Stddev: 1.414 Sum: 4.000"
                + last);
  }

  @Test
  void gaugesOfAnAgentThatSendsToAServerHaveTheHostsName() {
    recent.gauge("memberlist.health.score", 1);
    pass(Duration.ofSeconds(1));
    var text = new IntervalText(MetricNames.of("web1"), START, ZoneId.of("UTC"));
    assertThat(text.of(recent.completed())).contains("'serf-agent.web1.memberlist.health.score'");
  }

  @Test
  void theLastMinuteIsKept() {
    for (int i = 0; i < 20; i++) {
      recent.count("serf.events", 1);
      pass(Duration.ofSeconds(10));
    }
    assertThat(lines()).hasSize(5);
    pass(Duration.ofMinutes(1));
    assertThat(lines()).isEmpty();
  }

  @Test
  void namesFromTheNetworkAreBoundedAndForgeNoLine() {
    recent.countNamed("serf.events", "a b\n[x][C] 'forged': 1");
    for (int i = 0; i < 1000; i++) {
      recent.countNamed("serf.events", "event" + i);
    }
    recent.countNamed("serf.events", "event1");
    pass(Duration.ofSeconds(1));
    assertThat(lines())
        .hasSize(1 + Interval.MAX_EXTERNAL_NAMES)
        .anyMatch(line -> line.contains("'serf-agent.serf.events': Count: 1002 "))
        .anyMatch(line -> line.contains("'serf-agent.serf.events.event1': Count: 2 "))
        .anyMatch(line -> line.contains("serf.events.a_b_[x][C]_'forged':_1'"));
  }

  @Test
  void aReportedIntervalDoesNotChangeEvenIfTheClockIsSetBack() {
    recent.count("serf.events", 1);
    pass(Duration.ofSeconds(1));
    List<Interval> reported = recent.completed();
    pass(Duration.ofSeconds(-1));
    recent.count("serf.events", 1);
    assertThat(reported.getFirst().counters.get("serf.events").getCount()).isEqualTo(1);
  }
}
