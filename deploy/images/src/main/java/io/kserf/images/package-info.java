/** Writes the files that the Dockerfile copies into the agent, operator and OLM bundle images. */
@NullMarked
package io.kserf.images;

import org.jspecify.annotations.NullMarked;
