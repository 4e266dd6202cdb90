package io.kserf.operator.common.resources;

import io.kserf.api.v1alpha1.common.Condition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The conditions of a resource at one moment. A condition keeps the time of its last transition
 * while its status stays the same.
 *
 * <p>All kinds have {@link #READY}, {@link #RECONCILING} and {@link #STALLED}. From these Flux,
 * Helm and Argo CD conclude whether a resource is in progress, as it should be, or has failed. The
 * rules are those of <a href="https://github.com/kubernetes-sigs/cli-utils/tree/master/pkg/kstatus"
 * >kstatus</a>.
 */
public final class Conditions {
  /** True if the resource matches its spec. */
  public static final String READY = "Ready";

  /** True while the operator is working on the resource or waiting for something. */
  public static final String RECONCILING = "Reconciling";

  /** Present if the operator cannot continue until a user changes something. */
  public static final String STALLED = "Stalled";

  /**
   * The longest message that {@code kubectl get} can usefully show. The API server accepts more.
   */
  private static final int MESSAGE_LENGTH = 1024;

  private final Collection<Condition> previous;
  private final @Nullable Long generation;
  private final Instant now;
  private final List<Condition> conditions = new ArrayList<>();

  public Conditions(Collection<Condition> previous, @Nullable Long generation, Instant now) {
    this.previous = previous;
    this.generation = generation;
    this.now = now;
  }

  public Conditions setTrue(String type, String reason, String message) {
    return set(type, Condition.Status.TRUE, reason, message);
  }

  public Conditions setFalse(String type, String reason, String message) {
    return set(type, Condition.Status.FALSE, reason, message);
  }

  public Conditions setUnknown(String type, String reason, String message) {
    return set(type, Condition.Status.UNKNOWN, reason, message);
  }

  public Conditions set(String type, boolean holds, String reason, String message) {
    return holds ? setTrue(type, reason, message) : setFalse(type, reason, message);
  }

  /** Reports that the resource matches its spec. */
  public Conditions setReady(String reason, String message) {
    return setTrue(READY, reason, message).setReconciled(reason, "");
  }

  public Conditions setNotReady(Problem problem) {
    return setFalse(READY, problem.reason(), problem.message()).setUnfinished(problem);
  }

  /** Reports that no work remains. */
  public Conditions setReconciled(String reason, String message) {
    return setFalse(RECONCILING, reason, message);
  }

  /** Reports that the remaining work is blocked by a problem. */
  public Conditions setUnfinished(Problem problem) {
    return problem.isPermanent()
        ? setReconciled(problem.reason(), "").setTrue(STALLED, problem.reason(), problem.message())
        : setTrue(RECONCILING, problem.reason(), problem.message());
  }

  /** Repeats the previous condition; Unknown if there was none. */
  public Conditions keepPrevious(String type) {
    previous.stream()
        .filter(condition -> condition.type().equals(type))
        .findFirst()
        .ifPresentOrElse(
            conditions::add,
            () -> setUnknown(type, "NotChecked", "this condition has not been evaluated yet"));
    return this;
  }

  public List<Condition> list() {
    return List.copyOf(conditions);
  }

  public Conditions set(String type, Condition.Status status, String reason, String message) {
    var since =
        previous.stream()
            .filter(condition -> condition.type().equals(type))
            .filter(condition -> condition.status() == status)
            .map(Condition::lastTransitionTime)
            .findFirst()
            .orElse(now);
    conditions.add(new Condition(type, status, generation, since, reason, shortened(message)));
    return this;
  }

  private static String shortened(String message) {
    return message.length() <= MESSAGE_LENGTH
        ? message
        : message.substring(0, MESSAGE_LENGTH - 1) + "…";
  }
}
