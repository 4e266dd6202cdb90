/**
 * Applies each SerfHealingPolicy: has its nodes diagnosed, steers their traffic, and creates their
 * SerfHealings.
 */
@NullMarked
package io.kserf.healing.actions.policy;

import org.jspecify.annotations.NullMarked;
