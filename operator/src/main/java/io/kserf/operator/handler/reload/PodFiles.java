package io.kserf.operator.handler.reload;

import java.time.Instant;

/**
 * The files that a pod has.
 *
 * @param version changes when the content changes. The versions of two pods cannot be compared.
 * @param layout a digest of the files' names and sizes. Pods with different layouts have different
 *     files.
 * @param arrivedAt when the kubelet wrote this version, by the operator's clock
 * @param isFromStart whether the running containers have started with this version
 * @param isMixed whether the version is partly inferred; see {@link FileVersions}
 * @param snapshotVersion the version of the reloader's snapshot
 * @param secretLinks stays the same if only ConfigMap volumes change
 */
record PodFiles(
    String version,
    String layout,
    Instant arrivedAt,
    boolean isFromStart,
    boolean isMixed,
    String snapshotVersion,
    String secretLinks) {}
