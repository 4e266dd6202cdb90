/** Collects the evidence about nodes, and decides whether each is down. */
@NullMarked
package io.kserf.operator.healing.diagnosis;

import org.jspecify.annotations.NullMarked;
