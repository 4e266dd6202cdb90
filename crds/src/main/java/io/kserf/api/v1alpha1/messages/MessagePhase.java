package io.kserf.api.v1alpha1.messages;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The progress of a SerfEvent or SerfQuery. */
public enum MessagePhase {
  @JsonProperty("Pending")
  PENDING,
  @JsonProperty("Sending")
  SENDING,
  @JsonProperty("Delivering")
  DELIVERING,
  @JsonProperty("Delivered")
  DELIVERED,
  @JsonProperty("Broadcast")
  BROADCAST,
  @JsonProperty("Failed")
  FAILED,
  @JsonProperty("Skipped")
  SKIPPED;

  static final String DESCRIPTION =
      "Omitted at first: most messages get only their final phase. Pending: waiting to be sent, see the Ready condition. Sending: gossiped, and the selected members have not all acknowledged it. Delivering: sent, and responses may still arrive. Delivered: the condition Delivered is true. Broadcast: gossiped, and no pod or script has confirmed it. Failed: not sent, or not accepted by all pods and scripts. Skipped: restored from a backup, and not sent again.";

  /** Whether the operator has finished with the message. */
  public boolean isFinal() {
    return this == DELIVERED || this == BROADCAST || this == FAILED || this == SKIPPED;
  }
}
