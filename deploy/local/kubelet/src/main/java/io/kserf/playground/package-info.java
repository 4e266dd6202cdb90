/**
 * The playground's kubelet stand-in. It registers Nodes, renews their Leases, and runs the pods
 * that the real scheduler binds to them as local processes. It provides no isolation, and is only
 * for the playground and tests.
 */
@NullMarked
package io.kserf.playground;

import org.jspecify.annotations.NullMarked;
