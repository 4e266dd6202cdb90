/**
 * {@code spec.reload} of SerfHandlers. {@code kserf reloader} on each node reports when a pod's
 * files have changed, {@code ReloadRollout} decides which pod is told when, and {@link
 * io.kserf.operator.handler.reload.HandlerReloads} connects the two.
 */
@NullMarked
package io.kserf.operator.handler.reload;

import org.jspecify.annotations.NullMarked;
