/**
 * Serf's snapshot: the state that a member records so that, after a restart, it can rejoin its
 * cluster without processing old messages again. The snapshot is a text file with one record per
 * line, compatible with HashiCorp's serf. This package opens no file; the shell implements the
 * store.
 */
@NullMarked
package io.kserf.serf.snapshot;

import org.jspecify.annotations.NullMarked;
