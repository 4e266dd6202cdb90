/**
 * Corrections that both native executables need. They are in this module because the agent and the
 * operator both use it, and it is not published as a library.
 */
@NullMarked
package io.kserf.graalvm;

import org.jspecify.annotations.NullMarked;
