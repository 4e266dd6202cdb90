/** Tests that install the packages the way users do. */
@NullMarked
package io.kserf.packages;

import org.jspecify.annotations.NullMarked;
