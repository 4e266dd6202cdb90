/** The SerfHandler kind. */
@NullMarked
package io.kserf.api.v1alpha1.handler;

import org.jspecify.annotations.NullMarked;
