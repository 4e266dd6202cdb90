/** Service discovery and load balancing for Spring Cloud, configured by {@code kserf.discovery}. */
@NullMarked
package io.kserf.spring;

import org.jspecify.annotations.NullMarked;
