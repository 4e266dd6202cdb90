/** Writes the files that the Dockerfile copies into the agent and operator images. */
@NullMarked
package io.kserf.images;

import org.jspecify.annotations.NullMarked;
