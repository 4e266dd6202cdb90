/** The SerfCluster kind. */
@NullMarked
package io.kserf.api.v1alpha1.cluster;

import org.jspecify.annotations.NullMarked;
