/**
 * Healing of nodes. {@link io.kserf.operator.healing.HealingCore} diagnoses the nodes of each
 * SerfHealingPolicy and decides which get a SerfHealing, and {@link
 * io.kserf.operator.healing.HealingRunner} does its I/O. {@link
 * io.kserf.operator.healing.HealingController} runs one SerfHealing, and {@link
 * io.kserf.operator.healing.SerfHealingReconciler} does its I/O.
 */
@NullMarked
package io.kserf.operator.healing;

import org.jspecify.annotations.NullMarked;
