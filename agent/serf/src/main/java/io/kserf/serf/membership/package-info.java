/**
 * Serf's member table on top of SWIM: tags, join and leave intents, push/pull state, reaping and
 * reconnecting.
 */
@NullMarked
package io.kserf.serf.membership;

import org.jspecify.annotations.NullMarked;
