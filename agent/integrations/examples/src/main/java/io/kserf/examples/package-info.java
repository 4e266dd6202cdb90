/**
 * Example uses of an embedded member, each with a small program. Every class works with any {@link
 * io.kserf.node.Serf}. Its {@code main} method takes {@code NAME BIND SEED}, for example {@code
 * web1 127.0.0.1:7946 127.0.0.1:7946}, and runs until the process is stopped. The first member of a
 * cluster uses itself as the seed.
 *
 * <p>Programs that derive a list or a decision from the cluster use {@link
 * io.kserf.node.Serf#watchMembers()}, which delivers all members after every change. Programs that
 * react to individual events use {@link io.kserf.node.Serf#events()}.
 */
@NullMarked
package io.kserf.examples;

import org.jspecify.annotations.NullMarked;
