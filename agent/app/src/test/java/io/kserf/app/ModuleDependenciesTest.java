package io.kserf.app;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

/** Keeps the code that runs on every node separate from the tools that only observe a cluster. */
@AnalyzeClasses(packages = "io.kserf", importOptions = MainClassesOnly.class)
class ModuleDependenciesTest {
  private static final String SPECTATOR = "io.kserf.spectator..";

  @ArchTest
  static final ArchRule THE_MEMBER_DOES_NOT_USE_THE_COMMANDS =
      noClasses()
          .that()
          .resideOutsideOfPackages("io.kserf.cli..", "io.kserf.app..")
          .should()
          .dependOnClassesThat()
          .resideInAPackage("io.kserf.cli..");

  @ArchTest
  static final ArchRule THE_ENGINE_AND_THE_LIBRARY_DO_NOT_USE_THE_SPECTATOR =
      noClasses()
          .that()
          .resideInAnyPackage("io.kserf.swim..", "io.kserf.serf..", "io.kserf.node..")
          .should()
          .dependOnClassesThat()
          .resideInAPackage(SPECTATOR);

  /** The exceptions are {@code -spectate} and the RPC command that compares views. */
  @ArchTest
  static final ArchRule THE_AGENT_USES_THE_SPECTATOR_ONLY_TO_OBSERVE =
      noClasses()
          .that()
          .resideInAPackage("io.kserf.daemon..")
          .and()
          .resideOutsideOfPackage("io.kserf.daemon.rpc..")
          .and()
          .haveNameNotMatching(".*[.]Spectat[^.]*")
          .should()
          .dependOnClassesThat()
          .resideInAPackage(SPECTATOR);
}
