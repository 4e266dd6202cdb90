/**
 * Reports Serf's metrics as go-metrics does: the last minute on SIGUSR1, and every value to statsd
 * and statsite.
 */
@NullMarked
package io.kserf.daemon.metrics;

import org.jspecify.annotations.NullMarked;
