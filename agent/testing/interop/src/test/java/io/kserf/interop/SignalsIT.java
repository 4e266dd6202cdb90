package io.kserf.interop;

import static io.kserf.interop.MixedCluster.SOON;
import static io.kserf.interop.MixedCluster.awaitAllAlive;
import static io.kserf.interop.MixedCluster.awaitStatus;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The signals of an init system have the same effect on agents of both kinds, and on the cluster.
 */
@ParameterizedClass(name = "{0}")
@EnumSource(
    value = Binary.class,
    names = {"SERF", "KSERF"})
@Tag("full")
class SignalsIT {
  @RegisterExtension final MixedCluster cluster = new MixedCluster();

  @Parameter Binary binary;

  private AgentPeer agent;
  private LibraryPeer observer;

  @BeforeEach
  void start() {
    agent = cluster.agent("agent", binary, Binary.SERF);
    observer = cluster.library("observer");
    join();
  }

  private void join() {
    observer.join(agent);
    awaitAllAlive(observer, agent);
  }

  @Test
  void anInterruptIsALeave() {
    await("a leave in time").atMost(SOON).pollDelay(Duration.ZERO).until(this::leavesInTime);

    awaitStatus(observer, agent, "left");
  }

  /** An interrupted agent abandons its leave after 3 s, and a busy machine may need longer. */
  private boolean leavesInTime() {
    if (agent.signal("INT") == 0) {
      return true;
    }
    cluster.expectComplaint("Failed to leave within 3 s");
    cluster.expectComplaint(
        "Refuting an alive message"); // The agent logs this about its previous run.
    agent.restart();
    join();
    return false;
  }

  @Test
  void aTerminationIsAFailure() {
    assertThat(agent.signal("TERM")).isEqualTo(1);

    awaitStatus(observer, agent, "failed");
  }

  @Test
  void aHangupDoesNotEndTheAgent() {
    agent.hangUp();

    awaitAllAlive(observer, agent);
  }
}
