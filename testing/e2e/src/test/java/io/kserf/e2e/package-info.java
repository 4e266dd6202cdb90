/** Kserf on a real cluster: kubelets start its agents, and nodes lose power and links. */
@NullMarked
package io.kserf.e2e;

import org.jspecify.annotations.NullMarked;
