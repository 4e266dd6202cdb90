package io.kserf.app;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.junit.ArchTests;
import io.kserf.binaries.Repository;
import io.kserf.rpc.NativeSafety;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks the agent and all of Kserf's modules that it uses. */
@AnalyzeClasses(packages = "io.kserf", importOptions = MainClassesOnly.class)
class NativeSafetyTest {
  @ArchTest static final ArchTests RULES = ArchTests.in(NativeSafety.class);

  private static final Pattern DESCRIPTOR =
      Pattern.compile("FunctionDescriptor\\.of(Void)?\\(([^)]*)\\)");

  private static final Pattern SETTING =
      Pattern.compile("(?:System|Security)\\.setProperty\\(\\s*\"([^\"]+)\"");

  /**
   * A native executable ignores a setting if its build has initialized the class that reads it. To
   * add a setting here, first write a test of its effect, and run that test with .ci/native.
   */
  @Test
  void eachSettingOfALibraryIsKnownToWorkInANativeExecutable() throws IOException {
    var settings = new HashSet<String>();
    try (var modules = Files.list(Repository.path("agent"))) {
      for (Path module : modules.toList()) {
        for (Path file : mainFiles(module)) {
          if (file.toString().endsWith(".java")) {
            SETTING
                .matcher(Files.readString(file))
                .results()
                .forEach(s -> settings.add(s.group(1)));
          }
        }
      }
    }
    assertThat(settings)
        .containsExactlyInAnyOrder(
            "io.netty.machineId",
            "jboss.host.name",
            "jdk.httpclient.allowRestrictedHeaders",
            "jdk.pollerMode",
            "jdk.readPollers",
            "jdk.tls.server.disableExtensions",
            "networkaddress.cache.negative.ttl",
            "networkaddress.cache.ttl");
  }

  /** A native executable can call a C function only if its build knew the signature. */
  @Test
  void eachModuleListsTheSignaturesOfTheCFunctionsThatItCalls() throws IOException {
    Set<List<String>> all = new HashSet<>();
    try (var modules = Files.list(Repository.path("agent"))) {
      for (Path module : modules.toList()) {
        Set<List<String>> called = new HashSet<>();
        Set<List<String>> listed = new HashSet<>();
        for (Path file : mainFiles(module)) {
          if (file.toString().endsWith(".java")) {
            DESCRIPTOR.matcher(Files.readString(file)).results().forEach(d -> called.add(types(d)));
          } else if (file.endsWith("reachability-metadata.json")) {
            JsonNode metadata = new ObjectMapper().readTree(file.toFile());
            metadata.at("/foreign/downcalls").forEach(downcall -> listed.add(types(downcall)));
          }
        }
        assertThat(listed).as("%s", module).isEqualTo(called);
        all.addAll(called);
      }
    }
    assertThat(all).isNotEmpty();
  }

  private static List<Path> mainFiles(Path module) throws IOException {
    Path main = module.resolve("src/main");
    if (!Files.isDirectory(main)) {
      return List.of();
    }
    try (var files = Files.walk(main)) {
      return files.toList();
    }
  }

  /** The return type, then the parameters' types, as the metadata names them. */
  private static List<String> types(MatchResult descriptor) {
    var types = new ArrayList<>(descriptor.group(1) == null ? List.<String>of() : List.of("void"));
    for (String layout : descriptor.group(2).split(",")) {
      types.add(
          switch (layout.strip()) {
            case "ValueLayout.ADDRESS" -> "void*";
            case "ValueLayout.JAVA_INT" -> "jint";
            case "ValueLayout.JAVA_LONG" -> "jlong";
            default -> throw new AssertionError("add the metadata's name of " + layout);
          });
    }
    return types;
  }

  private static List<String> types(JsonNode downcall) {
    var types = new ArrayList<>(List.of(downcall.get("returnType").asText()));
    downcall.get("parameterTypes").forEach(type -> types.add(type.asText()));
    return types;
  }
}
