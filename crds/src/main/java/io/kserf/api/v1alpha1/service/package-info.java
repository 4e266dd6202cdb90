/** The SerfService kind. */
@NullMarked
package io.kserf.api.v1alpha1.service;

import org.jspecify.annotations.NullMarked;
