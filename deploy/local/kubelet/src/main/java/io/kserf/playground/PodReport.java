package io.kserf.playground;

import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.ContainerStatusBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.PodConditionBuilder;
import io.kserf.playground.StandInOptions.StandInNode;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

/**
 * The status that a kubelet would report for a pod.
 *
 * @param restarts how often the container has restarted
 */
record PodReport(ContainerState state, boolean ready, int restarts) {

  /** Returns the pod with this status, keeping the conditions that other controllers own. */
  Pod applyTo(Pod pod, StandInNode node) {
    boolean everRan = state.getRunning() != null || restarts > 0;
    return new PodBuilder(pod)
        .editOrNewStatus()
        .withPhase(everRan ? "Running" : "Pending")
        .withHostIP(node.hostIp())
        .withHostIPs()
        .addNewHostIP(node.hostIp())
        .withPodIP(node.podIp())
        .withPodIPs()
        .addNewPodIP(node.podIp())
        .withStartTime(pod.getMetadata().getCreationTimestamp())
        .withContainerStatuses(containerStatus(pod))
        .withConditions(conditions(pod))
        .endStatus()
        .build();
  }

  private ContainerStatus containerStatus(Pod pod) {
    var container = pod.getSpec().getContainers().getFirst();
    return new ContainerStatusBuilder()
        .withName(container.getName())
        .withImage(container.getImage())
        .withImageID("")
        .withRestartCount(restarts)
        .withReady(ready)
        .withStarted(state.getRunning() != null)
        .withState(state)
        .build();
  }

  private List<PodCondition> conditions(Pod pod) {
    List<String> own = List.of("Initialized", "ContainersReady", "Ready");
    var conditions = new ArrayList<>(pod.getStatus().getConditions());
    conditions.removeIf(condition -> own.contains(condition.getType()));
    own.forEach(type -> conditions.add(condition(pod, type, ready || type.equals("Initialized"))));
    return conditions;
  }

  private static PodCondition condition(Pod pod, String type, boolean holds) {
    String status = holds ? "True" : "False";
    String since =
        pod.getStatus().getConditions().stream()
            .filter(c -> type.equals(c.getType()) && status.equals(c.getStatus()))
            .map(PodCondition::getLastTransitionTime)
            .findFirst()
            .orElseGet(() -> Instant.now().truncatedTo(ChronoUnit.SECONDS).toString());
    return new PodConditionBuilder()
        .withType(type)
        .withStatus(status)
        .withLastTransitionTime(since)
        .build();
  }
}
