/** What the agents report to the operator, and which agents the operator asks. */
@NullMarked
package io.kserf.operator.common.agents;

import org.jspecify.annotations.NullMarked;
