package io.kserf.operator.healing;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import java.time.Instant;

/** The simulator can run the classes that decide only while they leave the I/O to others. */
@AnalyzeClasses(
    packages = "io.kserf.operator.healing",
    importOptions = ImportOption.DoNotIncludeTests.class)
class HealingArchitectureTest {
  @ArchTest
  static final ArchRule classesThatDecideUseNoClientThreadOrSystemClock =
      noClasses()
          .that()
          .haveNameMatching(
              ".*\\.(PolicyController|Healing(Controller|Planner|Budget)|NodeMonitor|NodeHealthEvaluator|Observers|FlapDetector)(\\$.*)?")
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              "io.fabric8.kubernetes.client..",
              "io.javaoperatorsdk..",
              "io.kserf.operator.apiserver..",
              "java.net..",
              "java.util.concurrent..")
          .orShould()
          .dependOnClassesThat()
          .areAssignableTo(Thread.class)
          .orShould()
          .callMethod(Instant.class, "now");
}
