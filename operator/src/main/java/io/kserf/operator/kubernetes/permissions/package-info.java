/**
 * The RBAC permissions that the operator needs, from which the manifests are generated, and a check
 * that they have been granted.
 */
@NullMarked
package io.kserf.operator.kubernetes.permissions;

import org.jspecify.annotations.NullMarked;
