/** A Spring Boot application that finds a service among the members of a cluster. */
@NullMarked
package io.kserf.examples.spring;

import org.jspecify.annotations.NullMarked;
