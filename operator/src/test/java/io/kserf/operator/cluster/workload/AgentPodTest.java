package io.kserf.operator.cluster.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.kserf.operator.common.agents.AgentEndpoint;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class AgentPodTest {
  @Test
  void anAgentsEndpointIsItsNodesAddressAndTheRpcPortOfItsPod() {
    var pod = AgentPod.of(pod("uid", p -> p)).orElseThrow();

    assertThat(pod.endpoint()).contains(new AgentEndpoint("node-1", "10.0.0.1:8373", "uid", true));
    assertThat(pod.ready()).isTrue();
    assertThat(pod.failure()).isEmpty();
  }

  @Test
  void anAgentFromBeforeCertificatesIsContactedWithoutTls() {
    var pod =
        pod("uid", p -> p.editSpec().editContainer(0).withArgs("agent").endContainer().endSpec());

    assertThat(AgentPod.of(pod).orElseThrow().tls()).isFalse();
  }

  @Test
  void aPodWithoutAnAddressHasNoAgentYet() {
    var pod = pod("uid", p -> p.editStatus().withHostIP(null).endStatus());

    assertThat(AgentPod.of(pod).orElseThrow().endpoint()).isEmpty();
  }

  @Test
  void aRestartIsNoticedEvenIfThePodStaysReady() {
    var before = AgentPod.of(pod("uid", p -> p)).orElseThrow();
    var after =
        pod(
            "uid",
            p ->
                p.editStatus()
                    .addNewContainerStatus()
                    .withRestartCount(1)
                    .endContainerStatus()
                    .endStatus());

    assertThat(AgentPod.of(after).orElseThrow().hasStartedSince(before)).isTrue();
    assertThat(before.hasStartedSince(before)).isFalse();
  }

  @Test
  void aPodWithoutANodeIsIgnored() {
    assertThat(AgentPod.of(pod("uid", p -> p.editSpec().withNodeName(null).endSpec()))).isEmpty();
  }

  @Test
  void ofTwoPodsOnANodeTheOneThatStaysCounts() {
    var going =
        pod("a", p -> p.editMetadata().withDeletionTimestamp("2026-01-01T00:00:00Z").endMetadata());
    var staying = pod("b", p -> p);

    assertThat(
            AgentPod.onePerNode(
                List.of(AgentPod.of(going).orElseThrow(), AgentPod.of(staying).orElseThrow())))
        .singleElement()
        .extracting(AgentPod::uid)
        .isEqualTo("b");
  }

  @Test
  void aStoppedAgentsLastLineIsItsComplaint() {
    var pod =
        pod(
            "uid",
            p ->
                p.editStatus()
                    .editContainerStatus(0)
                    .withNewState()
                    .withNewWaiting("back-off 10s", "CrashLoopBackOff")
                    .endState()
                    .withNewLastState()
                    .withNewTerminated()
                    .withExitCode(1)
                    .withMessage("starting\n==> bind: address already in use\n\n")
                    .endTerminated()
                    .endLastState()
                    .endContainerStatus()
                    .endStatus());

    assertThat(AgentPod.of(pod).orElseThrow().failure())
        .contains("==> bind: address already in use");
  }

  @Test
  void aContainerThatIsBeingCreatedHasNoComplaint() {
    assertThat(complaintWhileWaitingFor("ContainerCreating")).isEmpty();
    assertThat(complaintWhileWaitingFor("ImagePullBackOff").toString())
        .contains("ImagePullBackOff");
  }

  private static Optional<String> complaintWhileWaitingFor(String reason) {
    var pod =
        pod(
            "uid",
            p ->
                p.editStatus()
                    .editContainerStatus(0)
                    .withNewState()
                    .withNewWaiting("", reason)
                    .endState()
                    .endContainerStatus()
                    .endStatus());
    return AgentPod.of(pod).orElseThrow().failure();
  }

  private static Pod pod(String uid, UnaryOperator<PodBuilder> change) {
    return change
        .apply(
            new PodBuilder()
                .withNewMetadata()
                .withUid(uid)
                .endMetadata()
                .withNewSpec()
                .withNodeName("node-1")
                .addNewContainer()
                .withName("agent")
                .withArgs(
                    "agent", "-rpc-addr", "[$(KSERF_HOST_IP)]:8373", "-rpc-tls-cert", "tls.crt")
                .endContainer()
                .endSpec()
                .withNewStatus()
                .withHostIP("10.0.0.1")
                .addNewCondition()
                .withType("Ready")
                .withStatus("True")
                .endCondition()
                .addNewContainerStatus()
                .withNewState()
                .withNewRunning("2026-01-01T00:00:00Z")
                .endState()
                .endContainerStatus()
                .endStatus())
        .build();
  }
}
