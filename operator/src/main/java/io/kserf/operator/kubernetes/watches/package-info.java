/** The informers that reconcilers share, and lookups in their caches. */
@NullMarked
package io.kserf.operator.kubernetes.watches;

import org.jspecify.annotations.NullMarked;
