/**
 * Healing of nodes. {@link io.kserf.operator.healing.PolicyController} diagnoses the nodes of a
 * SerfHealingPolicy and decides which get a SerfHealing. {@link
 * io.kserf.operator.healing.HealingController} runs one SerfHealing, whose next step {@link
 * io.kserf.operator.healing.HealingPlanner} decides. The two reconcilers do their I/O.
 */
@NullMarked
package io.kserf.operator.healing;

import org.jspecify.annotations.NullMarked;
