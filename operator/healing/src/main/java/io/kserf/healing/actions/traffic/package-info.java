/**
 * Reports lost nodes to Services and other tools, through the readiness of pods and the conditions
 * of Nodes.
 */
@NullMarked
package io.kserf.healing.actions.traffic;

import org.jspecify.annotations.NullMarked;
