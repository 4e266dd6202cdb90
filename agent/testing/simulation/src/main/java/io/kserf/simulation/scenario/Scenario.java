package io.kserf.simulation.scenario;

/** A simulation that measures something. */
interface Scenario {
  String name();

  /** One line for the list of scenarios. */
  String summary();

  /** The default options. */
  Options defaults();

  /**
   * @throws IllegalStateException if the run did not complete
   */
  void run(Options options, ReportOutput reportOutput);
}
