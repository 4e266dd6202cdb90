/** Keeps the operator connected to a living API server. */
@NullMarked
package io.kserf.operator.apiserver;

import org.jspecify.annotations.NullMarked;
