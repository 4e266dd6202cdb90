/** The configuration of the operator. */
@NullMarked
package io.kserf.operator.config;

import org.jspecify.annotations.NullMarked;
