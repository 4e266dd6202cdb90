/** Failure detection: sending probes, answering them, and watching neighbours. */
@NullMarked
package io.kserf.swim.probe;

import org.jspecify.annotations.NullMarked;
