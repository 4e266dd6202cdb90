/** Builds status conditions and formats the text of their messages. */
@NullMarked
package io.kserf.operator.kubernetes.conditions;

import org.jspecify.annotations.NullMarked;
