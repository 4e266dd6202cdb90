/**
 * {@code kserf doctor}: small checks of this host, its agent and the path to others. They change
 * nothing: no check joins a cluster or adds a member to one.
 */
@NullMarked
package io.kserf.cli.doctor;

import org.jspecify.annotations.NullMarked;
