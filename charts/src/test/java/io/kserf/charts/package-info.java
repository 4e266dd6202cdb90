/** Tests of the Helm chart, with Helm itself and a real API server. */
@NullMarked
package io.kserf.charts;

import org.jspecify.annotations.NullMarked;
