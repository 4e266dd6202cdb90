package io.kserf.operator.healing;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noMethods;

import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import java.time.Instant;

/** The simulator can run the core only while the core leaves I/O, threads and time to others. */
@AnalyzeClasses(
    packages = "io.kserf.operator.healing",
    importOptions = ImportOption.DoNotIncludeTests.class)
class HealingArchitectureTest {
  private static final String CORE =
      ".*\\.(diagnosis\\.\\w+|Healing(Core|Controller|Effect|Planner|Budget)|Policy(Controller|StatusFactory)"
          + "|Verdicts|Pod(Readiness|Changes|Replacement)|LastEndpoints|Node(Conditions|Marks)|Step(Delays|Outcome)"
          + "|Fence(s|Controller|Effect|Evidence|Gate|Methods|Pass|Step)|MethodRequests|TurnOff"
          + "|DegradedConditions|Healing(Key|Factory)|AbandonedLeases|PowerResult|VerifiedSecrets)(\\$.*)?";

  @ArchTest
  static final ArchRule theCoreUsesNoClientThreadOrSystemClock =
      noClasses()
          .that()
          .haveNameMatching(CORE)
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              "io.fabric8.kubernetes.client..",
              "io.javaoperatorsdk..",
              "io.kserf.operator.kubernetes.apiserver..",
              "java.net..",
              "java.util.concurrent..")
          .orShould()
          .dependOnClassesThat()
          .areAssignableTo(Thread.class)
          .orShould()
          .callMethod(Instant.class, "now");

  @ArchTest
  static final ArchRule theCoreTakesNoLock =
      noMethods()
          .that()
          .areDeclaredInClassesThat()
          .haveNameMatching(CORE)
          .should()
          .haveModifier(JavaModifier.SYNCHRONIZED);
}
