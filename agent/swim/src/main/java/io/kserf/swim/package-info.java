/**
 * The types of the SWIM module that applications use: addresses, keys, settings, logging, metrics
 * and exceptions. The protocol itself starts at {@code io.kserf.swim.instance.Swim}.
 */
@NullMarked
package io.kserf.swim;

import org.jspecify.annotations.NullMarked;
