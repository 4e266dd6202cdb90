/**
 * Health checks and metrics over HTTP. Only this package needs Quarkus, which starts only if {@code
 * -http-addr} is set.
 */
@NullMarked
package io.kserf.daemon.http;

import org.jspecify.annotations.NullMarked;
