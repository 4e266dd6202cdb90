package io.kserf.operator.runtime;

import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.processing.retry.GradualRetry;
import io.kserf.operator.kubernetes.tenants.TenantReconciler;

@AnalyzeClasses(
    packages = "io.kserf.operator",
    importOptions = ImportOption.DoNotIncludeTests.class)
class OperatorArchitectureTest {
  @ArchTest
  static final ArchRule packagesHaveNoCycles =
      slices().matching("io.kserf.operator.(*)..").should().beFreeOfCycles();

  @ArchTest
  static final ArchRule theKindsOfHealingHaveNoCycles =
      slices().matching("io.kserf.operator.healing.(*)..").should().beFreeOfCycles();

  /** By default the SDK gives up after five attempts, and a deleted object keeps its finalizer. */
  @ArchTest
  static void everyReconcilerRetriesForeverWithGrowingPauses(JavaClasses classes) {
    var reconcilers =
        classes.stream()
            .filter(
                type ->
                    type.isAssignableTo(Reconciler.class)
                        && !type.getModifiers().contains(JavaModifier.ABSTRACT))
            .toList();

    assertThat(reconcilers)
        .hasSize(8)
        .filteredOn(type -> !type.isAssignableTo(TenantReconciler.class))
        .allSatisfy(
            type -> {
              var retry = type.getAnnotationOfType(GradualRetry.class);
              assertThat(retry.maxAttempts()).isEqualTo(-1);
              assertThat(retry.maxInterval()).isBetween(retry.initialInterval(), 30_000L);
            });
  }
}
