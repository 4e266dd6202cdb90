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

/** The fence of one node. */
@Group("kserf.io")
@Version("v1alpha1")
@ShortNames("sf")
@JsonClassDescription(
    "The fence of one node: the operator turns the machine off, releases its Leases, pods and volumes, and turns it on again. The step fence of a SerfHealing creates it. A Node has at most one unfinished SerfFence. If you delete it, it stays until a machine that it has turned off is on again.")
@AdditionalPrinterColumn(name = "Node", jsonPath = ".spec.node.name")
@AdditionalPrinterColumn(name = "Phase", jsonPath = ".status.phase")
@AdditionalPrinterColumn(name = "Turned Off", jsonPath = ".status.turnedOff", type = Type.BOOLEAN)
@AdditionalPrinterColumn(name = "Waiting For", jsonPath = ".status.waitingFor")
@AdditionalPrinterColumn(name = "Age", jsonPath = ".metadata.creationTimestamp", type = Type.DATE)
@AdditionalPrinterColumn(
    name = "Message",
    jsonPath = ".status.conditions[?(@.type==\"Ready\")].message",
    priority = 1)
@AdditionalSelectableField(jsonPath = ".spec.node.name")
public final class SerfFence extends CustomResource<SerfFenceSpec, SerfFenceStatus> {
  /**
   * With this annotation a user confirms that the machine is off. The status names the value, which
   * changes whenever the node shows a sign of life.
   */
  public static final String OFF_ANNOTATION = "kserf.io/off";

  /** If this annotation is {@code true}, the operator neither switches nor releases the machine. */
  public static final String TAKEN_OVER_ANNOTATION = "kserf.io/taken-over";

  /**
   * A fence gets this finalizer before it changes anything. Unlike the status, the finalizer
   * survives a restore by a backup tool.
   */
  public static final String FINALIZER = "serffences.kserf.io/finalizer";

  private static final long serialVersionUID = 1L;

  /** Returns the status, which is empty until the operator has seen the fence. */
  public SerfFenceStatus statusOrEmpty() {
    return Objects.requireNonNullElseGet(
        getStatus(), () -> SerfFenceStatusBuilder.builder().build());
  }

  /** Backup tools restore the label of a finished fence, but not its status. */
  @JsonIgnore
  public boolean isFinished() {
    return statusOrEmpty().phase() instanceof SerfFenceStatus.Phase phase
        ? phase == SerfFenceStatus.Phase.DONE
        : getMetadata().getLabels().containsKey(SerfHealing.FINISHED_LABEL);
  }

  /** Whether a user has set {@link #TAKEN_OVER_ANNOTATION}. */
  @JsonIgnore
  public boolean isTakenOver() {
    return "true".equals(getMetadata().getAnnotations().get(TAKEN_OVER_ANNOTATION));
  }
}
