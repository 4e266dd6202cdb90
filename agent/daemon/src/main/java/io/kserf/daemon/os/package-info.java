/**
 * Operating system features that Java has no API for: libc functions, signals, the process name,
 * and systemd notification.
 */
@NullMarked
package io.kserf.daemon.os;

import org.jspecify.annotations.NullMarked;
