/**
 * A member of a Serf cluster for an application to embed, on Netty. Start here:
 *
 * <ul>
 *   <li>{@link io.kserf.node.SerfConfig}: how a member is set up
 *   <li>{@link io.kserf.node.Serf}: the member
 *   <li>{@link io.kserf.node.MembershipPublisher} and {@link io.kserf.node.MembershipView}: the
 *       members of the cluster, now and after each change
 *   <li>{@link io.kserf.node.SerfEvents} and {@link io.kserf.serf.ClusterEvent}: the events of the
 *       cluster
 *   <li>{@link io.kserf.node.Query}: a query and its replies
 * </ul>
 *
 * <pre>{@code
 * try (var serf = Serf.create(SerfConfig.lan().name("web1").bind("10.0.0.1:7946"))) {
 *   serf.watchMembers().subscribe(cluster -> show(cluster.alive()));
 *   serf.join(List.of("10.0.0.2:7946"));
 *   serf.awaitStop();
 * }
 * }</pre>
 *
 * <p>Inside, {@link io.kserf.serf.instance.SerfInstance} implements the protocol, on one event loop
 * for each member. The other classes here provide its sockets, timers and files, and protect it
 * from errors of the application. Of the application's code only its log and telemetry run on that
 * loop, so the rest of it cannot delay gossip.
 */
@NullMarked
package io.kserf.node;

import org.jspecify.annotations.NullMarked;
