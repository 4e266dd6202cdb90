/** Service discovery of type {@code kserf} for SmallRye Stork, which Quarkus uses. */
@NullMarked
package io.kserf.stork;

import org.jspecify.annotations.NullMarked;
