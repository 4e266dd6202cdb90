package io.kserf.playground;

/** A pod needs a feature that the stand-in lacks. The message is shown in the pod's status. */
final class UnsupportedPod extends RuntimeException {
  private static final long serialVersionUID = 1L;

  UnsupportedPod(String reason) {
    super(reason);
  }
}
