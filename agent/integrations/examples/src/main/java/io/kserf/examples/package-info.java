/**
 * Uses of an embedded member, with a small program for each. Every class works with any {@link
 * io.kserf.node.Serf}; its {@code main} takes {@code NAME BIND SEED}, for instance {@code web1
 * 127.0.0.1:7946 127.0.0.1:7946}, and runs until the process ends. The first member of a cluster
 * names itself as the seed.
 *
 * <p>Programs that derive a list or a choice from the cluster use {@link
 * io.kserf.node.Serf#watchMembers()}, which delivers the whole cluster with every change; programs
 * that react to single events use {@link io.kserf.node.Serf#events()}.
 */
@NullMarked
package io.kserf.examples;

import org.jspecify.annotations.NullMarked;
