package io.kserf.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.dsl.Informable;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import java.time.Instant;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** Watches what Kserf does to nodes and their pods, so that even a brief action is noticed. */
final class ActionLog implements AutoCloseable {
  enum Kind {
    HEALING,
    TAINT,
    MARKED_POD,
    DETACHED_POD,
    DEGRADED_CONDITION
  }

  record Action(String node, Kind kind) {}

  private final Map<Action, Instant> firstSeen = new ConcurrentHashMap<>();
  private final Set<String> drainedNodes = ConcurrentHashMap.newKeySet();
  private final List<SharedIndexInformer<?>> informers = new ArrayList<>();

  ActionLog(Fleet fleet) {
    watch(
        fleet.api.resources(SerfHealing.class),
        healing ->
            add(healing.getSpec().node().name(), Kind.HEALING, healing.getSpec().evidence()));
    watch(fleet.api.nodes(), this::inspectNode);
    watch(fleet.api.pods().inAnyNamespace(), this::inspectPod);
  }

  /** When each action was first seen. */
  Map<Action, Instant> actions() {
    assertThat(informers)
        .as("the watches")
        .noneMatch(it -> it.stopped().toCompletableFuture().isDone());
    return Map.copyOf(firstSeen);
  }

  /**
   * A drain leaves the pods of DaemonSets in their Services, and Kserf rightly marks these pods
   * when the machine goes off. Marks on a drained node are therefore not recorded.
   */
  void setDrained(String node, boolean isDrained) {
    if (isDrained) {
      drainedNodes.add(node);
    } else {
      drainedNodes.remove(node);
    }
  }

  private void inspectNode(Node node) {
    var name = node.getMetadata().getName();
    for (var taint : node.getSpec().getTaints()) {
      if (taint.getKey().contains("kserf")) {
        add(name, Kind.TAINT, taint.getKey());
      }
    }
    for (var condition : node.getStatus().getConditions()) {
      if (condition.getType().equals("SerfDegraded") && condition.getStatus().equals("True")) {
        add(name, Kind.DEGRADED_CONDITION, condition.getMessage());
      }
    }
  }

  private void inspectPod(Pod pod) {
    var name = pod.getMetadata().getName();
    for (var condition : pod.getStatus().getConditions()) {
      if (condition.getStatus().equals("False")
          && Objects.toString(condition.getReason()).startsWith("Serf")
          && !drainedNodes.contains(pod.getSpec().getNodeName())) {
        add(pod.getSpec().getNodeName(), Kind.MARKED_POD, name);
      }
    }
    if (pod.getMetadata().getAnnotations().containsKey("kserf.io/detached-by")) {
      add(pod.getSpec().getNodeName(), Kind.DETACHED_POD, name);
    }
  }

  private void add(String node, Kind kind, String detail) {
    if (firstSeen.putIfAbsent(new Action(node, kind), Instant.now()) == null) {
      System.out.printf("%tT     %s, %s: %s%n", LocalTime.now(), node, kind, detail);
    }
  }

  private <T> void watch(Informable<T> objects, Consumer<T> inspect) {
    informers.add(
        objects.inform(
            new ResourceEventHandler<T>() {
              @Override
              public void onAdd(T object) {
                inspect.accept(object);
              }

              @Override
              public void onUpdate(T before, T object) {
                inspect.accept(object);
              }

              @Override
              public void onDelete(T object, boolean isFinalStateUnknown) {
                inspect.accept(object);
              }
            }));
  }

  @Override
  public void close() {
    informers.forEach(SharedIndexInformer::close);
  }
}
