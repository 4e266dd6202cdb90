package io.kserf.healing;

import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicySpec;
import io.kserf.healing.diagnosis.NodeHealth;
import io.kserf.healing.diagnosis.NodeHealthBuilder;
import io.kserf.operator.common.leadership.Leadership;
import io.kserf.rpc.RpcClient;

@AnalyzeClasses(packages = "io.kserf.healing", importOptions = ImportOption.DoNotIncludeTests.class)
class HealingArchitectureTest {
  @ArchTest
  static final ArchRule noQuestionDependsOnALaterOne =
      layeredArchitecture()
          .consideringOnlyDependenciesInLayers()
          .ensureAllClassesAreContainedInArchitecture()
          .layer("evidence")
          .definedBy("io.kserf.healing.evidence")
          .layer("diagnosis")
          .definedBy("io.kserf.healing.diagnosis")
          .layer("permission")
          .definedBy("io.kserf.healing.permission")
          .layer("actions")
          .definedBy("io.kserf.healing.actions.*")
          .whereLayer("evidence")
          .mayNotAccessAnyLayer()
          .whereLayer("diagnosis")
          .mayOnlyAccessLayers("evidence")
          .whereLayer("permission")
          .mayOnlyAccessLayers("evidence", "diagnosis");

  @ArchTest
  static final ArchRule theActionsHaveNoCycles =
      slices().matching("io.kserf.healing.actions.(*)").should().beFreeOfCycles();

  @ArchTest
  static final ArchRule onlyPermissionReadsTheModePausesLimitsAndLeadership =
      noClasses()
          .that()
          .resideOutsideOfPackage("..permission")
          .should()
          .callMethod(SerfHealingPolicySpec.class, "mode")
          .orShould()
          .callMethod(SerfHealingPolicySpec.class, "suspend")
          .orShould()
          .callMethod(SerfHealingPolicySpec.class, "limits")
          .orShould()
          .callMethodWhere(target(owner(type(Leadership.class))));

  @ArchTest
  static final ArchRule nothingOverridesADiagnosis =
      noClasses()
          .that()
          .resideOutsideOfPackage("..diagnosis")
          .should()
          .dependOnClassesThat()
          .belongToAnyOf(NodeHealthBuilder.class)
          .orShould()
          .callConstructorWhere(target(owner(type(NodeHealth.class))));

  /**
   * The custom resources extend a class of the client's API, so its interfaces are on the class
   * path.
   */
  @ArchTest
  static final ArchRule healingUsesNoClientFileOrThread =
      noClasses()
          .should()
          .dependOnClassesThat()
          .resideInAnyPackage(
              "io.fabric8.kubernetes.client..",
              "java.io..",
              "java.net..",
              "java.nio..",
              "java.util.concurrent..")
          .orShould()
          .dependOnClassesThat()
          .belongToAnyOf(Thread.class, System.class, RpcClient.class);

  @ArchTest
  static final ArchRule healingReadsNoSystemClock =
      noClasses()
          .should()
          .callMethodWhere(
              target(nameMatching("now|system.*"))
                  .and(target(owner(resideInAPackage("java.time")))));
}
