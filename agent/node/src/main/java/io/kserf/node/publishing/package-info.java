/**
 * Delivers events, membership changes and query replies to subscribers without blocking the member.
 * Internal to Kserf.
 */
@NullMarked
package io.kserf.node.publishing;

import org.jspecify.annotations.NullMarked;
