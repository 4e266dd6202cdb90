package io.kserf.operator.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.junit.ArchTests;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.kserf.operator.kubernetes.Json;
import io.kserf.rpc.NativeSafety;
import io.quarkus.runtime.annotations.RegisterForProxy;
import io.quarkus.runtime.annotations.RegisterForReflection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the operator and all of Kserf's modules that it uses. The checks need no GraalVM. */
@AnalyzeClasses(packages = "io.kserf", importOptions = ImportOption.DoNotIncludeTests.class)
class OperatorNativeSafetyTest {
  private static final String JACKSON = "com.fasterxml.jackson.";

  @ArchTest static final ArchTests RULES = ArchTests.in(NativeSafety.class);

  @ArchTest
  static void classesThatJacksonUsesByReflectionAreRegistered(JavaClasses classes) {
    var registered =
        classes.stream()
            .filter(type -> type.isAnnotatedWith(RegisterForReflection.class))
            .flatMap(OperatorNativeSafetyTest::registeredBy)
            .collect(Collectors.toSet());

    assertThat(classes.stream().filter(OperatorNativeSafetyTest::needsRegistration))
        .extracting(JavaClass::getName)
        .isNotEmpty()
        .isSubsetOf(registered);
  }

  private static Stream<String> registeredBy(JavaClass type) {
    var registration = type.reflect().getAnnotation(RegisterForReflection.class);
    var named =
        Stream.concat(
                Stream.of(registration.targets()).map(Class::getName),
                Stream.of(registration.classNames()))
            .toList();
    return named.isEmpty() ? Stream.of(type.getName()) : named.stream();
  }

  /**
   * A kind brings the types of its fields with it, but not the converters that annotations name.
   */
  private static boolean needsRegistration(JavaClass type) {
    boolean isKind = type.isAssignableTo(HasMetadata.class) && !type.isInterface();
    boolean isNamedInAnnotation =
        type.getAnnotationsWithParameterTypeOfSelf().stream()
            .anyMatch(annotation -> annotation.getRawType().getName().startsWith(JACKSON));
    boolean isMappedOutsideTheApi =
        !type.getPackageName().startsWith("io.kserf.api.")
            && type.getAnnotations().stream()
                .anyMatch(annotation -> annotation.getRawType().getName().startsWith(JACKSON));
    return isKind || isNamedInAnnotation || isMappedOutsideTheApi;
  }

  /** Quarkus ignores a repeated annotation without a warning. */
  @ArchTest
  static void noClassRegistersTwoProxies(JavaClasses classes) {
    assertThat(classes.stream().filter(type -> type.isAnnotatedWith(RegisterForProxy.List.class)))
        .isEmpty();
  }

  @Test
  void aClassWithoutARegistrationIsNotWrittenAsJson() {
    record Unregistered(String name) {}

    assertThatThrownBy(() -> Json.write(List.of(new Unregistered("a"))))
        .hasStackTraceContaining("Unregistered needs @RegisterForReflection");
  }
}
