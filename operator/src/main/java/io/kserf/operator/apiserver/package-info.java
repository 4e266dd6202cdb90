/** The connections to the API server: failover, timeouts, and the classification of errors. */
@NullMarked
package io.kserf.operator.apiserver;

import org.jspecify.annotations.NullMarked;
