/** Collections, times and texts that know nothing about Kserf. */
@NullMarked
package io.kserf.operator.common.util;

import org.jspecify.annotations.NullMarked;
