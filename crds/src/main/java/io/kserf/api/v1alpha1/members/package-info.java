/** The members of a cluster, as listed in the status of a SerfCluster and in SerfMemberSlices. */
@NullMarked
package io.kserf.api.v1alpha1.members;

import org.jspecify.annotations.NullMarked;
