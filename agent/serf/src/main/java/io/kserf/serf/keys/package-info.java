/** Cluster-wide key operations: the queries that install, use, remove and list encryption keys. */
@NullMarked
package io.kserf.serf.keys;

import org.jspecify.annotations.NullMarked;
