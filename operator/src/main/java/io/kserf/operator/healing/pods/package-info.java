/** What Kserf may do to a pod, and why it leaves a pod alone. */
@NullMarked
package io.kserf.operator.healing.pods;

import org.jspecify.annotations.NullMarked;
