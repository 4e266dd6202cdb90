/** The RPC connection to a single agent, and the reports that the agent sends over it. */
@NullMarked
package io.kserf.operator.agents.connection;

import org.jspecify.annotations.NullMarked;
