/** The reconciler and the I/O of SerfFences. */
@NullMarked
package io.kserf.operator.healing.fence;

import org.jspecify.annotations.NullMarked;
