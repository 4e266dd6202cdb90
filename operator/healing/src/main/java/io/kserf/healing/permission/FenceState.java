package io.kserf.healing.permission;

import io.fabric8.kubernetes.api.model.Node;
import io.kserf.api.v1alpha1.healing.SerfFence;
import io.kserf.healing.permission.Verdict.Diagnosed;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What a fence knows when it asks for the permission to turn its machine off.
 *
 * @param verdict empty if the policy has no diagnosis of the node
 * @param node as the API server had it at the start of the pass
 * @param hasRenewed whether the kubelet has renewed its Lease since the previous pass
 * @param hasDeviceReturned whether a device that was silent or off has just reported On
 * @param quorumLossTime since when every check has found no quorum without this node
 * @param delayStart when the last block of this fence ended
 * @param fences all fences, of all policies
 */
public record FenceState(
    SerfFence fence,
    Optional<Diagnosed> verdict,
    Node node,
    boolean hasRenewed,
    boolean hasDeviceReturned,
    Quorum quorum,
    @Nullable Instant quorumLossTime,
    @Nullable Instant delayStart,
    List<SerfFence> fences) {}
