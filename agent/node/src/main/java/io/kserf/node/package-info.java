/**
 * A member of a Serf cluster that an application can embed. Start here:
 *
 * <ul>
 *   <li>{@link io.kserf.node.SerfConfig}: the configuration of a member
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
 * <p>Each member runs the protocol on one Netty event loop. Apart from the log and the telemetry,
 * no application code runs on that loop, so the application cannot delay gossip.
 */
@NullMarked
package io.kserf.node;

import org.jspecify.annotations.NullMarked;
