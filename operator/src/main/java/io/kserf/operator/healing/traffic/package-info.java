/**
 * Reports lost nodes to Services and other tools: the readiness of pods, and a condition of nodes.
 */
@NullMarked
package io.kserf.operator.healing.traffic;

import org.jspecify.annotations.NullMarked;
