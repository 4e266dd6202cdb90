/**
 * Queries with their filters, acks, responses and relays, and targeted user events, which are sent
 * as queries.
 */
@NullMarked
package io.kserf.serf.query;

import org.jspecify.annotations.NullMarked;
