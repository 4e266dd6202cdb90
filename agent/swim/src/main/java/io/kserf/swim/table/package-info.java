/** The table of known members, and the selection of peers from it. */
@NullMarked
package io.kserf.swim.table;

import org.jspecify.annotations.NullMarked;
