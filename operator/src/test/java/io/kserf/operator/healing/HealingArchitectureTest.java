package io.kserf.operator.healing;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.name;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noMethods;

import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.kserf.rpc.RpcClient;
import java.time.Clock;

/** The simulator can run the core only while the core leaves I/O, threads and time to others. */
@AnalyzeClasses(
    packages = "io.kserf.operator.healing",
    importOptions = ImportOption.DoNotIncludeTests.class)
class HealingArchitectureTest {
  private static final String CORE =
      ".*\\.((diagnosis|pods)\\.\\w+;?|Healing(Core|Controller|Effect|Planner|Budget)|Policy(Controller|StatusFactory)"
          + "|Verdicts|Pod(Readiness|Changes|Replacement)|LastEndpoints|Node(Conditions|Marks)|Step(Delays|Outcome|Request)|HookRequest"
          + "|Fence(s|Controller|Effect|Evidence|Gate|Methods|Pass|Step)|MethodRequests|TurnOff"
          + "|DegradedConditions|Healing(Key|Factory)|AbandonedLeases|PowerResult|VerifiedSecrets)(\\$.*)?";

  /** The values and pure functions of the operator's other packages that the core may use. */
  private static final String PURE =
      ".*\\.(conditions\\.\\w+|membership\\.\\w+|Agent(Report|Reports|Sample)|PortProbeResult|Leadership"
          + "|ClusterNode|DiffableMap|Digest|Json|PodMarks|ResourceNames|ResetReadiness|FencePreflight\\$Summary)(\\$.*)?";

  @ArchTest
  static final ArchRule theCoreUsesNoOtherPartOfTheOperator =
      noClasses()
          .that()
          .haveNameMatching(CORE)
          .should()
          .dependOnClassesThat(
              resideInAPackage("io.kserf.operator..")
                  .and(not(nameMatching(CORE).or(nameMatching(PURE)))));

  @ArchTest
  static final ArchRule theCoreUsesNoClientFileOrThread =
      noClasses()
          .that()
          .haveNameMatching(CORE)
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              "io.fabric8.kubernetes.client..",
              "io.javaoperatorsdk..",
              "java.io..",
              "java.net..",
              "java.nio..",
              "java.util.concurrent..")
          .orShould()
          .dependOnClassesThat()
          .areAssignableTo(Thread.class)
          .orShould()
          .dependOnClassesThat()
          .belongToAnyOf(System.class, Clock.class, RpcClient.class);

  @ArchTest
  static final ArchRule theCoreReadsNoSystemClock =
      noClasses()
          .that()
          .haveNameMatching(CORE)
          .should()
          .callMethodWhere(
              target(name("now").or(name("system")))
                  .and(target(owner(resideInAPackage("java.time")))));

  @ArchTest
  static final ArchRule theCoreTakesNoLock =
      noMethods()
          .that()
          .areDeclaredInClassesThat()
          .haveNameMatching(CORE)
          .should()
          .haveModifier(JavaModifier.SYNCHRONIZED);
}
