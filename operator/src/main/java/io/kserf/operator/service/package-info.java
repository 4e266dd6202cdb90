/**
 * SerfServices, which publish the members of a cluster as the endpoints of a Service. {@code
 * EndpointSelection} and {@code EndpointSlices} compute the endpoints without side effects, and the
 * reconciler writes the differences.
 */
@NullMarked
package io.kserf.operator.service;

import org.jspecify.annotations.NullMarked;
