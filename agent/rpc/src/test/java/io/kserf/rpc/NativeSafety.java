package io.kserf.rpc;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.util.Set;

/**
 * ArchUnit rules for code that runs in a native executable. A native executable lacks classes that
 * are looked up at run time. Threads, seeds and clocks in static initializers would come from the
 * build machine, and a system property that they set would be lost.
 */
public final class NativeSafety {
  private static final Set<String> OF_ONE_PROCESS =
      Set.of(
          "java.lang.Thread",
          "java.lang.ProcessHandle",
          "java.lang.ref.Cleaner",
          "java.security.SecureRandom",
          "java.time.Clock",
          "java.time.Instant",
          "java.util.Random",
          "java.util.SplittableRandom",
          "java.util.UUID",
          "java.util.concurrent.Executors",
          "java.util.concurrent.ThreadLocalRandom",
          "java.util.random.RandomGenerator");

  private static final Set<String> OF_ONE_MOMENT =
      Set.of("nanoTime", "currentTimeMillis", "getenv", "getProperty", "setProperty");

  @ArchTest
  public static final ArchRule noClassIsLookedUpAtRunTime =
      noClasses()
          .that(describe("do not register their reflection", type -> !registersReflection(type)))
          .should()
          .callMethod(Class.class, "forName", String.class)
          .orShould()
          .callMethod(Class.class, "forName", String.class, boolean.class, ClassLoader.class)
          .orShould()
          .callMethod(ClassLoader.class, "loadClass", String.class)
          .orShould()
          // The classes are matched by name, because a class literal would make these rules depend
          // on them.
          .dependOnClassesThat()
          .haveNameMatching(
              "java\\.util\\.ServiceLoader|java\\.lang\\.reflect\\.(Method|Field|Constructor|Proxy)");

  @ArchTest
  public static final ArchRule staticInitialisersTakeNothingFromTheProcessThatRunsThem =
      classes().should(keepStaticInitialisersFree());

  private NativeSafety() {}

  private static boolean registersReflection(JavaClass type) {
    return type.isAnnotatedWith("io.quarkus.runtime.annotations.RegisterForReflection")
        || type.getEnclosingClass().filter(NativeSafety::registersReflection).isPresent();
  }

  private static ArchCondition<JavaClass> keepStaticInitialisersFree() {
    return new ArchCondition<>("have static initialisers without threads, seeds and clocks") {
      @Override
      public void check(JavaClass type, ConditionEvents events) {
        type.getStaticInitializer().ifPresent(initialiser -> report(type, initialiser, events));
      }
    };
  }

  private static void report(JavaClass type, JavaCodeUnit initialiser, ConditionEvents events) {
    initialiser.getCallsFromSelf().stream()
        // The initializer only creates the lambda, which runs later.
        .filter(call -> !call.isDeclaredInLambda())
        .filter(
            call ->
                OF_ONE_PROCESS.contains(call.getTargetOwner().getName())
                    || call.getTargetOwner().isEquivalentTo(System.class)
                        && OF_ONE_MOMENT.contains(call.getName()))
        .forEach(call -> events.add(SimpleConditionEvent.violated(type, call.getDescription())));
  }
}
