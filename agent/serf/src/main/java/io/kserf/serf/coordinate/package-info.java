/** Network coordinates (Vivaldi), which estimate the round-trip time between members. */
@NullMarked
package io.kserf.serf.coordinate;

import org.jspecify.annotations.NullMarked;
