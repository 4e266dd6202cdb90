/**
 * The state of a cluster, computed from the views of several agents. Pure functions: no clock, no
 * network, no Kubernetes.
 */
@NullMarked
package io.kserf.operator.agents.membership;

import org.jspecify.annotations.NullMarked;
