/** The connections to the API server: failover, timeouts, and the classification of errors. */
@NullMarked
package io.kserf.operator.kubernetes.apiserver;

import org.jspecify.annotations.NullMarked;
