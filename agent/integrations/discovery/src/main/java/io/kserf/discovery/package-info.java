/**
 * Finds the services that a cluster's members offer. {@link io.kserf.discovery.ServiceDirectory}
 * follows the cluster; the adapters for SmallRye Stork and Spring Cloud are built on it.
 */
@NullMarked
package io.kserf.discovery;

import org.jspecify.annotations.NullMarked;
