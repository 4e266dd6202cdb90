/**
 * The third question of healing: may Kserf do this now? {@link
 * io.kserf.healing.permission.Permissions} answers for a node, and {@link
 * io.kserf.healing.permission.PodConsent} for each of its pods.
 */
@NullMarked
package io.kserf.healing.permission;

import org.jspecify.annotations.NullMarked;
