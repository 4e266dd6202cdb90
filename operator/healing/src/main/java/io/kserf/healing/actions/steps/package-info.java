/** Runs and undoes the steps of a SerfHealing. */
@NullMarked
package io.kserf.healing.actions.steps;

import org.jspecify.annotations.NullMarked;
