/** Which of several operators leads. */
@NullMarked
package io.kserf.operator.common.leadership;

import org.jspecify.annotations.NullMarked;
