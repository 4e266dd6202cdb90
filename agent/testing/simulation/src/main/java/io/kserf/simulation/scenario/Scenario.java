package io.kserf.simulation.scenario;

import io.kserf.simulation.measurement.Report;
import java.util.function.BiConsumer;

/**
 * A simulation that measures something.
 *
 * @param summary one line for the list of scenarios
 * @param body runs the scenario, and throws {@link IllegalStateException} if the run does not
 *     complete
 */
record Scenario(String name, String summary, Options defaults, BiConsumer<Options, Report> body) {}
