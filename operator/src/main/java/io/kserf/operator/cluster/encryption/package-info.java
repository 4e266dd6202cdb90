/**
 * The keys that a cluster's gossip is encrypted with, and how they are changed while its members
 * run. {@link io.kserf.operator.cluster.encryption.KeyringPlan}, {@link
 * io.kserf.operator.cluster.encryption.MigrationPlan} and {@link
 * io.kserf.operator.cluster.encryption.RotationTrigger} decide, without clock and network.
 *
 * <pre>
 *   a schedule, a request, a user's Secret     what the members say (KeyringObservation)
 *                    │                                          │
 *             RotationTrigger ── starts ──▶ ManagedKeyring ──▶ KeyringPlan ──▶ a key operation,
 *                                                 ▲               │            a condition, an Event
 *                                                 └─── write ─────┘
 * </pre>
 *
 * {@link io.kserf.operator.cluster.encryption.ManagedKeyring} is what the Secret holds: the {@link
 * io.kserf.operator.cluster.encryption.GossipKeyring} that an agent starts with, and the {@link
 * io.kserf.operator.cluster.encryption.KeyRotationState} of the change that is under way. A step is
 * written there before any member gets it, so an operator that reads the Secret and polls the
 * members can continue.
 */
@NullMarked
package io.kserf.operator.cluster.encryption;

import org.jspecify.annotations.NullMarked;
