/**
 * Decodes packets and streams layer by layer, for tools that display them. Members do not use this
 * package.
 */
@NullMarked
package io.kserf.swim.dissector;

import org.jspecify.annotations.NullMarked;
