package io.kserf.daemon.config;

import java.util.Map;

/** Detects whether the agent runs in Kubernetes, where some defaults are safer than on a host. */
public final class Kubernetes {
  /** Kubernetes sets this variable in every pod. */
  private static final String POD_VARIABLE = "KUBERNETES_SERVICE_HOST";

  private Kubernetes() {}

  public static boolean isPod(Map<String, String> environment) {
    return environment.containsKey(POD_VARIABLE);
  }
}
