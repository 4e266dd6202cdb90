/** Leader election among the replicas of the operator. */
@NullMarked
package io.kserf.operator.kubernetes.leadership;

import org.jspecify.annotations.NullMarked;
