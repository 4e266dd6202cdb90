/** Where the standby operator runs. */
@NullMarked
package io.kserf.operator.kubernetes.leadership;

import org.jspecify.annotations.NullMarked;
