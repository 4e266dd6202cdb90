/** The SerfEvent and SerfQuery kinds, which share their name, payload and target fields. */
@NullMarked
package io.kserf.api.v1alpha1.messages;

import org.jspecify.annotations.NullMarked;
