/** A Quarkus application that finds a service among the members of a cluster. */
@NullMarked
package io.kserf.examples.quarkus;

import org.jspecify.annotations.NullMarked;
