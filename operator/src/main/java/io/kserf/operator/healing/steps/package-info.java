/** Executes and undoes the steps of a SerfHealing. */
@NullMarked
package io.kserf.operator.healing.steps;

import org.jspecify.annotations.NullMarked;
