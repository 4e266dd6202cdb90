package io.kserf.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.kserf.serf.FailureCause;
import io.kserf.serf.MemberStatus;
import io.kserf.serf.SerfMember;
import io.kserf.simulation.cluster.SerfProcess;
import io.kserf.simulation.cluster.VirtualCluster;
import java.time.Duration;
import java.util.function.Consumer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class FailureCauseTest {
  private static final int SIZE = 8;

  enum Fault {
    CRASH(FailureCause.CRASHED, VirtualHost::crash),
    POWER_LOSS(FailureCause.UNREACHABLE, VirtualHost::losePower),
    LONG_PAUSE(FailureCause.HUNG, host -> host.pause(Duration.ofMinutes(2)));

    private final FailureCause cause;
    private final Consumer<VirtualHost<SerfProcess>> fault;

    Fault(FailureCause cause, Consumer<VirtualHost<SerfProcess>> fault) {
      this.cause = cause;
      this.fault = fault;
    }
  }

  @ParameterizedTest
  @EnumSource
  void allMembersKnowWhyOneHasFailed(Fault fault) {
    for (long seed = 0; seed < 5; seed++) {
      var cluster = new VirtualCluster(seed, SIZE);
      cluster.form(Duration.ofMillis(100));
      cluster.run(Duration.ofSeconds(10));

      fault.fault.accept(cluster.host(1));
      cluster.run(Duration.ofSeconds(30));

      String failed = cluster.host(1).name();
      for (int i = 2; i < SIZE; i++) {
        assertThat(cluster.process(i).serf().members())
            .as("members that %s sees, seed %d", cluster.host(i).name(), seed)
            .filteredOn(member -> member.name().equals(failed))
            .extracting(SerfMember::status, SerfMember::failureCause)
            .containsExactly(tuple(MemberStatus.FAILED, fault.cause));
      }
    }
  }
}
