/**
 * Runs the controllers of the kinds that any namespace can create, at a bounded cost for each
 * namespace. {@code TenantLimits} has the limits.
 */
@NullMarked
package io.kserf.operator.kubernetes.tenants;

import org.jspecify.annotations.NullMarked;
