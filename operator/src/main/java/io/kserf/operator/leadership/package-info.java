/** Decides which of several operators acts. */
@NullMarked
package io.kserf.operator.leadership;

import org.jspecify.annotations.NullMarked;
