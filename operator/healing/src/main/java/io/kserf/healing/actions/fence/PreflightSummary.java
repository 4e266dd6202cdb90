package io.kserf.healing.actions.fence;

import java.util.List;

/**
 * The state of the preflight checks of one policy's fence.
 *
 * @param failures one line for each failed check
 * @param verifiedSecrets see {@code status.verifiedSecrets}
 */
public record PreflightSummary(
    int nodes, int pending, List<String> failures, List<String> verifiedSecrets) {}
