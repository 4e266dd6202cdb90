package io.kserf.cli.doctor;

import java.util.List;

/** One check, or a few of which each depends on the result of the one before. */
interface Check {
  /** What is being checked, for the progress message. */
  String subject();

  /** Blocks for some seconds at most. */
  List<Finding> run();
}
