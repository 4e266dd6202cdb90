package io.kserf.api.v1alpha1.healing;

import com.fasterxml.jackson.annotation.JsonClassDescription;
import com.fasterxml.jackson.annotation.JsonIgnore;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn.Type;
import io.fabric8.crd.generator.annotation.AdditionalSelectableField;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.ShortNames;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.Objects;

/** The healing of one node. */
@Group("kserf.io")
@Version("v1alpha1")
@ShortNames("sheal")
@JsonClassDescription(
    "The healing of one node. The operator creates it for a SerfHealingPolicy when the node is down, runs its steps, and undoes them when the node is back. If you delete it, its steps are undone. Finished SerfHealings are the history of the policy.")
@AdditionalPrinterColumn(name = "Node", jsonPath = ".spec.node.name")
@AdditionalPrinterColumn(name = "Mode", jsonPath = ".spec.mode")
@AdditionalPrinterColumn(name = "Diagnosis", jsonPath = ".status.diagnosis")
@AdditionalPrinterColumn(name = "Step", jsonPath = ".status.currentStep")
@AdditionalPrinterColumn(
    name = "Ready",
    jsonPath = ".status.conditions[?(@.type==\"Ready\")].status")
@AdditionalPrinterColumn(
    name = "Reason",
    jsonPath = ".status.conditions[?(@.type==\"Ready\")].reason")
@AdditionalPrinterColumn(name = "Age", jsonPath = ".metadata.creationTimestamp", type = Type.DATE)
@AdditionalPrinterColumn(name = "Policy", jsonPath = ".spec.policy.name", priority = 1)
@AdditionalSelectableField(jsonPath = ".spec.node.name")
@AdditionalSelectableField(jsonPath = ".spec.policy.name")
public final class SerfHealing extends CustomResource<SerfHealingSpec, SerfHealingStatus> {
  /** The label of a finished healing or fence. */
  public static final String FINISHED_LABEL = "kserf.io/finished";

  /**
   * The finalizer of an unfinished healing. It has the name that the Java Operator SDK would
   * choose.
   */
  public static final String FINALIZER = "serfhealings.kserf.io/finalizer";

  private static final long serialVersionUID = 1L;

  /** Returns the status, which is empty until the operator has seen the healing. */
  public SerfHealingStatus statusOrEmpty() {
    return Objects.requireNonNullElseGet(getStatus(), SerfHealingStatus::empty);
  }

  /**
   * Whether the healing has not finished. Backup tools restore the label of a finished healing, but
   * not its status.
   */
  @JsonIgnore
  public boolean isActive() {
    return statusOrEmpty().outcome() == null
        && !getMetadata().getLabels().containsKey(FINISHED_LABEL);
  }

  /** Whether the healing only records its steps, because it was created in mode Observe. */
  @JsonIgnore
  public boolean isDryRun() {
    return getSpec().mode() == SerfHealingPolicySpec.Mode.OBSERVE;
  }

  /** Whether any step has left its initial state. */
  public boolean hasStarted() {
    return statusOrEmpty().steps().stream().anyMatch(step -> step.phase() != StepPhase.PENDING);
  }

  /**
   * Whether this policy runs the healing. Backup tools restore a healing without its owner and its
   * status, so it cannot continue.
   */
  public boolean belongsTo(SerfHealingPolicy policy) {
    return getSpec().policy().uid().equals(policy.getMetadata().getUid())
        && !getMetadata().getOwnerReferences().isEmpty();
  }
}
