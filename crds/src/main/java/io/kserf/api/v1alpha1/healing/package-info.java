/** The SerfHealingPolicy and SerfHealing kinds. */
@NullMarked
package io.kserf.api.v1alpha1.healing;

import org.jspecify.annotations.NullMarked;
