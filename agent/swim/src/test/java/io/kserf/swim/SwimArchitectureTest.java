package io.kserf.swim;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.name;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noFields;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption.DoNotIncludeTests;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import java.time.Clock;
import java.time.InstantSource;
import java.time.temporal.Temporal;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.Timer;
import java.util.UUID;
import java.util.random.RandomGenerator;

/**
 * The engine is a state machine: all input arrives as method calls, and all output leaves through
 * the shell's interfaces. Code that reads a clock, uses its own randomness, blocks or accesses the
 * network would make runs impossible to replay.
 */
@AnalyzeClasses(packages = "io.kserf.swim", importOptions = DoNotIncludeTests.class)
class SwimArchitectureTest {
  @ArchTest
  static final ArchRule nothingButTheJdksPlainTypesIsUsed =
      classes()
          // SocketError only inspects exceptions, for the modules that perform I/O.
          .that()
          .doNotBelongToAnyOf(SocketError.class)
          .should()
          .onlyDependOnClassesThat(
              resideInAnyPackage(
                      "io.kserf.swim..",
                      "org.jspecify.annotations",
                      "java.lang",
                      "java.lang.annotation",
                      "java.lang.invoke",
                      "java.lang.runtime",
                      "java.nio",
                      "java.nio.charset",
                      "java.security",
                      "java.time",
                      "java.util",
                      "java.util.function",
                      "java.util.random",
                      "java.util.regex",
                      "java.util.stream",
                      "java.util.zip",
                      "javax.crypto",
                      "javax.crypto.spec")
                  // Primitives and their arrays have no package.
                  .or(resideInAnyPackage(""))
                  .or(name("java.net.InetAddress")));

  @ArchTest
  static final ArchRule inetAddressOnlyParsesLiterals =
      noClasses()
          .should()
          .callMethodWhere(
              target(owner(name("java.net.InetAddress")))
                  .and(not(target(nameMatching("ofLiteral|getAddress")))));

  @ArchTest
  static final ArchRule noThreadIsTouched =
      noClasses()
          .should()
          .dependOnClassesThat(
              assignableTo(Thread.class)
                  .or(assignableTo(ThreadLocal.class))
                  .or(assignableTo(Timer.class)));

  @ArchTest
  static final ArchRule noClockIsRead =
      noClasses()
          .should()
          .callMethod(System.class, "nanoTime")
          .orShould()
          .callMethod(System.class, "currentTimeMillis")
          .orShould()
          .dependOnClassesThat(
              assignableTo(Clock.class)
                  .or(assignableTo(InstantSource.class))
                  .or(assignableTo(Temporal.class)));

  @ArchTest
  static final ArchRule noRandomnessIsDrawn =
      noClasses()
          .should()
          .dependOnClassesThat(
              assignableTo(Random.class)
                  .or(assignableTo(SplittableRandom.class))
                  .or(name("java.util.random.RandomGeneratorFactory")))
          .orShould()
          .callMethod(Math.class, "random")
          .orShould()
          .callMethod(RandomGenerator.class, "getDefault")
          .orShould()
          .callMethod(RandomGenerator.class, "of", String.class)
          .orShould()
          .callMethod(UUID.class, "randomUUID");

  @ArchTest
  static final ArchRule noStateIsShared = noFields().that().areStatic().should().notBeFinal();

  @ArchTest
  static final ArchRule theWireFormatDoesNotDependOnMembership =
      noClasses()
          .that()
          .resideInAnyPackage("io.kserf.swim.wire", "io.kserf.swim.msgpack")
          .should()
          .dependOnClassesThat(
              resideInAnyPackage(
                      "..table", "..runtime", "..gossip", "..membership", "..probe", "..instance")
                  .and(resideInAnyPackage("io.kserf.swim..")));

  @ArchTest
  static final ArchRule packagesHaveNoCycles =
      slices().matching("io.kserf.(**)").should().beFreeOfCycles();
}
