/**
 * The observed state of a SerfCluster and the actions that follow from it: commands for agents, the
 * rollout of a new pod template, and key changes.
 */
@NullMarked
package io.kserf.operator.cluster.plan;

import org.jspecify.annotations.NullMarked;
