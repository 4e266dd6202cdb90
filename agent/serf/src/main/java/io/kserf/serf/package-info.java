/**
 * The value types of Kserf's API: members, events, query parameters and results. Applications get
 * them from {@code io.kserf.node.Serf}. The subpackages hold the engine and are internal.
 */
@NullMarked
package io.kserf.serf;

import org.jspecify.annotations.NullMarked;
