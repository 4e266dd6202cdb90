/**
 * The member list of a SerfCluster, as published in its status, in SerfMemberSlices and in Events.
 */
@NullMarked
package io.kserf.operator.cluster.members;

import org.jspecify.annotations.NullMarked;
