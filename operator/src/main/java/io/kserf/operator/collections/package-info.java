/** Collections that the JDK lacks. */
@NullMarked
package io.kserf.operator.collections;

import org.jspecify.annotations.NullMarked;
