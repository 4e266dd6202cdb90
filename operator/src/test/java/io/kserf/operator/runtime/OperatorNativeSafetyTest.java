package io.kserf.operator.runtime;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.junit.ArchTests;
import io.kserf.rpc.NativeSafety;

/** The operator with all modules of Kserf that it uses. */
@AnalyzeClasses(packages = "io.kserf", importOptions = ImportOption.DoNotIncludeTests.class)
class OperatorNativeSafetyTest {
  @ArchTest static final ArchTests RULES = ArchTests.in(NativeSafety.class);
}
