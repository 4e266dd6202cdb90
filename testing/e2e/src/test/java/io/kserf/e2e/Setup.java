package io.kserf.e2e;

import java.util.Locale;

/** The workloads in {@code testing/e2e/setups.yaml}. */
enum Setup {
  REPLICAS("plain Service with two replicas", 2),
  INGRESS("`externalTrafficPolicy: Local`", 2),
  ZONAL("`trafficDistribution`, one pod per zone", 2),
  SINGLE("plain single replica", 1),
  SCALE_DOWN("single replica after a scale-down", 1),
  WEBHOOK("single replica, webhook away for 20 s", 1),
  TOLERANT("single replica that tolerates everything", 1),
  SPREAD("spread with `matchLabelKeys`", 2),
  SLOW_START("Node deleted while the replacement starts", 1);

  final String description;
  final int replicas;

  Setup(String description, int replicas) {
    this.description = description;
    this.replicas = replicas;
  }

  /** The plain workload to which this one is compared. */
  Setup plain() {
    return replicas == 1 ? SINGLE : REPLICAS;
  }

  /** The value of the label {@code app}, and the name of the Service. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
