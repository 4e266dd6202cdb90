package io.kserf.healing.actions.steps;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Taint;
import io.kserf.api.v1alpha1.common.Toleration;
import io.kserf.api.v1alpha1.healing.HealingStep;
import io.kserf.api.v1alpha1.healing.HealingStep.NodeTaint;
import io.kserf.api.v1alpha1.healing.SerfFence;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.api.v1alpha1.healing.StepPhase;
import io.kserf.healing.evidence.Timings;
import io.kserf.healing.permission.NodeExemption;
import io.kserf.operator.common.util.Digest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The taints and the cordon of a Node, and the rules by which healings change them. Pure.
 *
 * <p>Each healing lists the marks that it holds in an annotation, which is written in the same
 * request as the change. So if the operator crashes between a step and the status update, it does
 * not mistake its own change for a user's. The annotation's key depends on the healing's name,
 * which survives a restore from a backup. Several healings can hold one mark, and the last one
 * removes it. A mark that a user has made or changed stays.
 */
public record NodeMarks(Map<String, String> annotations, List<Taint> taints, boolean isCordoned) {
  private static final HealingStep CORDON = HealingStep.of(new HealingStep.Cordon());

  /** The taint that Kubernetes defines for a node that was not shut down gracefully. */
  public static final NodeTaint OUT_OF_SERVICE =
      new NodeTaint(
          "node.kubernetes.io/out-of-service", "nodeshutdown", Toleration.Effect.NO_EXECUTE);

  private static final HealingStep RELEASE = HealingStep.of(OUT_OF_SERVICE);

  /**
   * The result of an attempt at a step.
   *
   * @param marks must be written before the outcome counts, unless the node has changed meanwhile
   */
  public record Change(NodeMarks marks, StepOutcome outcome) {}

  public static NodeMarks of(Node node) {
    return new NodeMarks(
        node.getMetadata().getAnnotations(),
        node.getSpec().getTaints(),
        Boolean.TRUE.equals(node.getSpec().getUnschedulable()));
  }

  /** Whether the node accepts no new pods, or a user has announced its drain by the annotation. */
  public boolean isDrained() {
    return isCordoned || "true".equals(annotations.get("kserf.io/drain"));
  }

  /** The taint that a step adds; empty if it adds none. */
  private static Optional<NodeTaint> taintOf(HealingStep step) {
    return Optional.ofNullable(step.taint());
  }

  /** Executes a step that taints or cordons the node. */
  public Change execute(StepRequest request) {
    var step = request.step();
    var done = StepOutcome.completed(StepPhase.DONE);
    if (isHeldBy(request.healing(), step)) {
      return new Change(this, done);
    }
    boolean exists = taintOf(step).map(taint -> find(taint).isPresent()).orElse(isCordoned);
    if (exists && (holdersOf(step).isEmpty() || !isIntact(step))) {
      var why = "the node had this taint or cordon before, so it will not be removed";
      return new Change(this, new StepOutcome.Completed(StepPhase.ALREADY_PRESENT, why));
    }
    if (request.isOutdated()) {
      return new Change(this, StepRequest.OUTDATED);
    }
    // A user has removed the mark that other healings list, so it is no longer theirs.
    var marks = this;
    for (var holder : exists ? List.<String>of() : holdersOf(step)) {
      marks = marks.withHolder(holder, step, false);
    }
    marks = marks.withHolder(keyOf(request.healing()), step, true);
    return new Change(exists ? marks : marks.withMark(step, true), done);
  }

  /**
   * Undoes a step that taints or cordons the node.
   *
   * @param reasonToKeepCordon supplies why another tool relies on the cordon, if one does
   */
  public Change undo(StepRequest request, Supplier<Optional<String>> reasonToKeepCordon) {
    var step = request.step();
    if (!isHeldBy(request.healing(), step)) {
      return reverted("");
    }
    var released = withHolder(keyOf(request.healing()), step, false);
    if (!isIntact(step)) {
      return released.reverted("a user or another tool has already undone or changed the step");
    }
    if (!released.holdersOf(step).isEmpty()) {
      var holder = released.holdersOf(step).getFirst();
      return released.reverted(
          "the mark stays, because another healing holds it: see the annotation " + holder);
    }
    if (step.cordon() != null) {
      var reason = reasonToKeepCordon.get();
      if (reason.isPresent()) {
        return released.reverted("the node stays cordoned: " + reason.get());
      }
    }
    return released.withMark(step, false).reverted("");
  }

  private Change reverted(String detail) {
    return new Change(this, new StepOutcome.Completed(StepPhase.REVERTED, detail));
  }

  /**
   * Reacts to changes that other clients have made. If a user has uncordoned the node, a later
   * cordon no longer belongs to this healing. If a client has overwritten a taint, or restored one
   * that was undone, the taint is corrected.
   *
   * @param taintsWrittenAt when a client last wrote the taints; null to assume that it was just
   *     after the healing
   */
  public NodeMarks correctedFor(
      SerfHealing healing, @Nullable Instant taintsWrittenAt, Instant now) {
    var marks = isCordoned ? this : withHolder(keyOf(healing), CORDON, false);
    var progress = healing.getStatus().steps();
    for (int i = 0; i < progress.size(); i++) {
      var step = healing.getSpec().steps().get(i);
      boolean isOverwritten = isHeldBy(healing, step) && !isIntact(step);
      boolean isBack =
          progress.get(i).phase() == StepPhase.REVERTED
              && holdersOf(step).isEmpty()
              && isIntact(step);
      if (taintOf(step).isPresent()
          && (isOverwritten || isBack)
          && progress.get(i).operationStartTime() instanceof Instant writtenAt
          && now.isBefore(writtenAt.plus(Timings.RESTORE_WINDOW))
          && (taintsWrittenAt == null
              || taintsWrittenAt.isBefore(writtenAt.plus(Timings.OVERWRITE_WINDOW)))) {
        marks = marks.withMark(step, isOverwritten);
      }
    }
    return marks;
  }

  /** Whether the healing has made the mark of this step, and has not undone it. */
  public boolean isHeldBy(SerfHealing healing, HealingStep step) {
    return titlesIn(keyOf(healing)).anyMatch(step.title()::equals);
  }

  /** Whether a fence or a user has declared that the machine is off. */
  public boolean isOutOfService() {
    return find(OUT_OF_SERVICE).isPresent();
  }

  /** Whether the fence has added the taint {@link #OUT_OF_SERVICE}. */
  public boolean isReleasedBy(SerfFence fence) {
    return holdersOf(RELEASE).contains(keyOf(fence));
  }

  /** Adds the taint {@link #OUT_OF_SERVICE}, unless a user has added it before. */
  public NodeMarks withRelease(SerfFence fence) {
    return isOutOfService()
        ? this
        : withHolder(keyOf(fence), RELEASE, true).withMark(RELEASE, true);
  }

  /** Undoes {@link #withRelease}. */
  public NodeMarks withoutRelease(SerfFence fence) {
    return withHolder(keyOf(fence), RELEASE, false).withMark(RELEASE, false);
  }

  /** Whether the taint or cordon is as the step makes it. */
  public boolean isIntact(HealingStep step) {
    var wanted = step.taint();
    if (wanted == null) {
      return isCordoned;
    }
    var found = find(wanted);
    return found.isPresent() && orEmpty(found.get().getValue()).equals(orEmpty(wanted.value()));
  }

  private static String orEmpty(@Nullable String value) {
    return Objects.requireNonNullElse(value, "");
  }

  /** A node has no two taints of one key and effect. */
  private Optional<Taint> find(NodeTaint wanted) {
    return taints.stream()
        .filter(
            it -> wanted.key().equals(it.getKey()) && wanted.effect().text().equals(it.getEffect()))
        .findFirst();
  }

  private static String keyOf(HasMetadata holder) {
    return NodeExemption.APPLIED_STEPS_PREFIX + Digest.of(holder.getMetadata().getName());
  }

  private Stream<String> titlesIn(String key) {
    return Stream.of(annotations.getOrDefault(key, "").split(",")).filter(it -> !it.isEmpty());
  }

  private List<String> holdersOf(HealingStep step) {
    return annotations.keySet().stream()
        .filter(key -> key.startsWith(NodeExemption.APPLIED_STEPS_PREFIX))
        .filter(key -> titlesIn(key).anyMatch(step.title()::equals))
        .toList();
  }

  private NodeMarks withHolder(String key, HealingStep step, boolean holds) {
    var titles = new ArrayList<>(titlesIn(key).toList());
    titles.removeIf(step.title()::equals);
    if (holds) {
      titles.add(step.title());
    }
    var changed = new HashMap<>(annotations);
    changed.compute(key, (_, _) -> titles.isEmpty() ? null : String.join(",", titles));

    return new NodeMarks(changed, taints, isCordoned);
  }

  private NodeMarks withMark(HealingStep step, boolean isPresent) {
    var taint = step.taint();
    if (taint == null) {
      return new NodeMarks(annotations, taints, isPresent);
    }
    var changed = new ArrayList<>(taints);
    find(taint).ifPresent(changed::remove);
    if (isPresent) {
      changed.add(new Taint(taint.effect().text(), taint.key(), null, taint.value()));
    }
    return new NodeMarks(annotations, changed, isCordoned);
  }
}
