package io.kserf.healing.actions.fence;

import io.kserf.api.v1alpha1.healing.Fence;
import io.kserf.operator.common.util.Digest;
import java.util.List;
import java.util.Map;

/**
 * The digests of {@code status.verifiedSecrets}. A Secret may point to another machine, so it
 * proves that a machine is off only if it has reported the same Node as on before. Pure.
 */
public final class VerifiedSecrets {
  private static final int PREFIX_LENGTH = 10;
  private static final int TARGET_LENGTH = 8;

  /**
   * The keys that select a machine. A new password or certificate does not change the digest, and
   * no credential goes into it.
   */
  private static final List<String> TARGET_KEYS =
      List.of(
          "url",
          "system",
          "uuid",
          "ip",
          "ipaddr",
          "ipport",
          "plug",
          "port",
          "target",
          "systems_uri",
          "systems-uri",
          "region",
          "zone",
          "project",
          "resourceGroup",
          "subscriptionId");

  private VerifiedSecrets() {}

  /**
   * @param secret the texts of the Secret, by key
   */
  public static String digest(String nodeUid, Fence.Device device, Map<String, String> secret) {
    var target =
        TARGET_KEYS.stream().map(key -> secret.getOrDefault(key, "")).toArray(String[]::new);
    return prefix(nodeUid, device) + Digest.of(target).substring(0, TARGET_LENGTH);
  }

  /** Returns the start that all digests for this Node and method have in common. */
  public static String prefix(String nodeUid, Fence.Device device) {
    var kind = device instanceof Fence.FenceAgent agent ? agent.name() : "redfish";
    return prefixOf(Digest.of(nodeUid, kind, device.secretRef().name()));
  }

  public static String prefixOf(String digest) {
    return digest.substring(0, Math.min(digest.length(), PREFIX_LENGTH));
  }
}
