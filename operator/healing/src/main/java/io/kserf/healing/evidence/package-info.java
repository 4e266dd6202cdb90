/**
 * The first question of healing: what has been observed about a node, and when? {@link
 * io.kserf.healing.evidence.EvidenceCollector} answers with an {@link
 * io.kserf.healing.evidence.Evidence} for each node.
 */
@NullMarked
package io.kserf.healing.evidence;

import org.jspecify.annotations.NullMarked;
