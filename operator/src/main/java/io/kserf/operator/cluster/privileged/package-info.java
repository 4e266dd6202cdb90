/** Runs the privileged pod beside each agent, which resets connections and reloads other pods. */
@NullMarked
package io.kserf.operator.cluster.privileged;

import org.jspecify.annotations.NullMarked;
