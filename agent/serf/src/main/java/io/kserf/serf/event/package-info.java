/** User events, and the pipeline that records, coalesces and delivers all events. */
@NullMarked
package io.kserf.serf.event;

import org.jspecify.annotations.NullMarked;
