/** The reconciler and the I/O of SerfHealings, with an executor for each kind of step. */
@NullMarked
package io.kserf.operator.healing.steps;

import org.jspecify.annotations.NullMarked;
