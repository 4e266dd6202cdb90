/**
 * Healing of nodes. {@link io.kserf.operator.healing.PolicyController} diagnoses the nodes of a
 * SerfHealingPolicy and decides which get a SerfHealing. {@link
 * io.kserf.operator.healing.HealingPlanner} decides the next step of one SerfHealing. The two
 * reconcilers do their I/O.
 */
@NullMarked
package io.kserf.operator.healing;

import org.jspecify.annotations.NullMarked;
