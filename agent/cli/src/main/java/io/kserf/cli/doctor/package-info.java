/**
 * {@code kserf doctor}: checks this host, its agent and the network path to other members. No check
 * joins a cluster or changes anything.
 */
@NullMarked
package io.kserf.cli.doctor;

import org.jspecify.annotations.NullMarked;
