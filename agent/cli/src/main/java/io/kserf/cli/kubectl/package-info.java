/** Access to the agents of a SerfCluster through the API server, with the program kubectl. */
@NullMarked
package io.kserf.cli.kubectl;

import org.jspecify.annotations.NullMarked;
