/**
 * What the operator does through its agents: it samples their views, and sends commands, key
 * operations, events and queries. Every network operation runs on its own thread with a deadline,
 * so an unresponsive agent does not delay the others.
 */
@NullMarked
package io.kserf.operator.agents;

import org.jspecify.annotations.NullMarked;
