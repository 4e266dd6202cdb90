package io.kserf.healing.simulation;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.kserf.healing.actions.steps.NodeMarks;
import io.kserf.healing.simulation.ControlPlane.Kind;
import io.kserf.healing.simulation.SimulatedPass.RequestFailedException;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.swim.runtime.Timers.ScheduledTask;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Schedules the reconciliations of one object, one at a time, as the SDK does. */
abstract class SimulatedWorker<R extends HasMetadata> {
  final SimulatedOperator operator;
  final ControlPlane controlPlane;

  /** The newest version that this worker has seen. */
  R object;

  private final Duration afterError;
  private final SimulatedPass pass;
  private ScheduledTask next;
  private boolean isBusy;
  private boolean isDirty;

  SimulatedWorker(SimulatedOperator operator, R object, Duration afterError) {
    this.operator = operator;
    this.object = object;
    this.afterError = afterError;
    controlPlane = operator.cluster.controlPlane;
    pass = new SimulatedPass(operator.cluster);
    next = operator.process.after(Duration.ZERO, this::run);
  }

  /** Makes one pass, and returns the pause until the next. */
  abstract Duration reconcile();

  /** The objects of this kind in etcd, by name. */
  abstract Map<String, R> store();

  /** Stores and returns an edited copy. */
  abstract R write(R stored, Consumer<R> edit);

  /** Returns whether the object is newer than this worker's own last write. */
  boolean onWatch(R watched) {
    boolean isNewer = ResourceNames.versionOf(watched) > ResourceNames.versionOf(object);
    object = isNewer ? watched : object;
    return isNewer;
  }

  void trigger() {
    isDirty = true;
    if (!isBusy) {
      finish(Duration.ZERO);
    }
  }

  private void run() {
    isDirty = false;
    isBusy = true;
    pass.start(
        () -> {
          try {
            finish(reconcile());
          } catch (RequestFailedException e) {
            finish(afterError);
          }
        });
  }

  private void finish(Duration pause) {
    isBusy = false;
    next.cancel();
    next = operator.process.after(isDirty ? Duration.ZERO : pause, this::run);
  }

  Optional<R> stored() {
    return Optional.ofNullable(store().get(ResourceNames.nameOf(object)))
        .filter(this::isThisObject);
  }

  boolean isThisObject(R other) {
    return other.getMetadata().getUid().equals(object.getMetadata().getUid());
  }

  void pause(Duration duration) {
    pass.await(then -> operator.process.after(duration, () -> then.accept(duration)));
  }

  /** Returns an empty value after a timeout. */
  <T> Optional<T> tryRead(Supplier<T> request) {
    return pass.await(then -> operator.request(request, then));
  }

  /** Returns an empty value after a timeout or a refusal. */
  <T> Optional<T> tryWrite(Kind kind, Supplier<T> request) {
    return pass.await(then -> operator.write(kind, request, then));
  }

  <T> T read(Supplier<T> request) {
    return tryRead(request).orElseThrow(RequestFailedException::new);
  }

  R edit(Predicate<R> precondition, Consumer<R> edit) {
    var answer =
        tryWrite(Kind.HEALING, () -> stored().filter(precondition).map(it -> write(it, edit)));
    var written = answer.flatMap(Function.identity()).orElseThrow(RequestFailedException::new);
    onWatch(written);
    return written;
  }

  boolean tryWriteMarks(Node node, NodeMarks marks) {
    return tryWrite(Kind.NODE, () -> controlPlane.writeMarks(node, marks)).orElse(false);
  }
}
