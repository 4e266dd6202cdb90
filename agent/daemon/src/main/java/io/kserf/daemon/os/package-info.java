/** What Java's own API does not offer: functions of libc, and signals. */
@NullMarked
package io.kserf.daemon.os;

import org.jspecify.annotations.NullMarked;
