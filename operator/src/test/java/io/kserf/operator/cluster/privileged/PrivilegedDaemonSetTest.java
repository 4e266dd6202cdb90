package io.kserf.operator.cluster.privileged;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodSpecBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.kserf.api.v1alpha1.cluster.Reloader;
import io.kserf.api.v1alpha1.cluster.SerfClusterSpecBuilder;
import io.kserf.operator.cluster.members.SampleMembers;
import io.kserf.operator.cluster.privileged.PrivilegedDaemonSet.Feature;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class PrivilegedDaemonSetTest {
  private static PodSpec pod(boolean signals, Feature... features) {
    var agents =
        new PodSpecBuilder()
            .withPriorityClassName("system-node-critical")
            .addNewContainer()
            .endContainer()
            .build();

    var cluster = SampleMembers.cluster();
    cluster.setSpec(
        SerfClusterSpecBuilder.builder(cluster.getSpec())
            .reloader(new Reloader(true, signals, "/data/kubelet"))
            .build());
    return PrivilegedDaemonSet.of(cluster, agents, Set.of(features))
        .getSpec()
        .getTemplate()
        .getSpec();
  }

  private static List<String> capabilities(Container container) {
    return container.getSecurityContext().getCapabilities().getAdd();
  }

  @Test
  void thePodHasNoPortAndNoPriorityForWhichTheSchedulerCouldPreemptAnotherPod() {
    var pod = pod(true, Feature.values());

    assertThat(pod.getContainers()).flatMap(Container::getPorts).isEmpty();
    assertThat(pod.getPriorityClassName()).isNull();
  }

  @Test
  void resetsAloneGetNoPrivilegeOfTheReloader() {
    var pod = pod(true, Feature.RESETS);

    assertThat(pod.getHostPID()).isNull();
    assertThat(pod.getVolumes()).map(Volume::getName).containsExactly("tls", "reader");
  }

  @Test
  void aReloaderWithoutSignalsGetsOnlyThePodsDirectory() {
    var pod = pod(false, Feature.RELOADER);

    assertThat(pod.getHostPID()).isNull();
    assertThat(pod.getVolumes()).map(Volume::getName).containsExactly("tls", "pods");
    assertThat(pod.getVolumes().getLast().getHostPath().getPath()).isEqualTo("/data/kubelet/pods");
    assertThat(capabilities(pod.getContainers().getFirst())).isEmpty();
    assertThat(pod.getContainers())
        .flatMap(Container::getArgs)
        .containsExactly("reloader", "$(KSERF_HOST_IP)", "9749", "/etc/kserf/tls", "/host/pods");
  }

  @Test
  void eachContainerGetsOnlyItsOwnCapabilitiesAndMounts() {
    var pod = pod(true, Feature.values());
    var resets = pod.getContainers().getFirst();
    var reloader = pod.getContainers().getLast();

    assertThat(pod.getHostPID()).isTrue();
    assertThat(capabilities(resets)).containsExactly("NET_ADMIN", "NET_RAW");
    assertThat(capabilities(reloader)).containsExactly("KILL");
    assertThat(resets.getVolumeMounts()).map(VolumeMount::getName).containsExactly("tls", "reader");
    assertThat(reloader.getVolumeMounts()).map(VolumeMount::getName).containsExactly("tls", "pods");
  }
}
