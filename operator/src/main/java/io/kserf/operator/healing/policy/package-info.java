/** The reconciler and the I/O of SerfHealingPolicies. */
@NullMarked
package io.kserf.operator.healing.policy;

import org.jspecify.annotations.NullMarked;
