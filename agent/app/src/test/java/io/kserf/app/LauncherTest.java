package io.kserf.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.binaries.Repository;
import io.kserf.daemon.ProgramFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code agent/bin/kserf} with a stand-in for the JVM that prints its arguments. */
@DisabledOnOs(OS.WINDOWS)
@Timeout(60)
class LauncherTest {
  private static final Path LAUNCHER = Repository.path("agent/bin/kserf");

  @TempDir Path folder;
  private final Map<String, String> environment = new HashMap<>();

  private record Outcome(int exit, List<String> out, String err) {}

  @BeforeEach
  void makeAnApplicationAndAJvm() throws IOException {
    Path app = Files.createDirectories(folder.resolve("my app"));
    Files.createFile(app.resolve("quarkus-run.jar"));
    Files.createFile(Files.createDirectories(app.resolve("app")).resolve("kserf-app-1.jar"));
    Path lib = Files.createDirectories(app.resolve("lib/main"));
    Files.createFile(lib.resolve("io.kserf.kserf-cli-1.jar"));
    Files.createFile(lib.resolve("io.kserf.kserf-swim-1.jar"));
    Path jdk = Files.createDirectories(folder.resolve("jdk"));
    Files.writeString(jdk.resolve("release"), "JAVA_VERSION=\"25.0.1\"\n");
    Path java = Files.createDirectories(jdk.resolve("bin")).resolve("java");
    ProgramFile.write(
        java,
        """
        #!/bin/sh
        echo "pid=$$"
        echo "LC_ALL=$LC_ALL KSERF_LC_ALL=${KSERF_LC_ALL-unset}"
        for word in "$@"; do echo "$word"; done
        exit 7
        """);
    environment.put("JAVA_HOME", jdk.toString());
    environment.put("KSERF_APP", app.toString());
  }

  /** The scripts are changed to require a newer JDK than any that may be installed. */
  @Test
  void theBuildFetchesAJdkWhereThereIsNone() throws Exception {
    Path bin = Files.createDirectories(folder.resolve("agent bin"));
    for (String script : List.of("java-home", "fetch-jdk")) {
      String text = Files.readString(LAUNCHER.resolveSibling(script));
      ProgramFile.write(bin.resolve(script), text.replace("wanted=25", "wanted=9999"));
    }
    Path mirror = Files.createDirectories(folder.resolve("mirror"));
    environment.put("KSERF_JDK_MIRROR", mirror.toUri().toString());
    environment.put("XDG_CACHE_HOME", folder.resolve("cache").toString());
    Outcome offline = run(bin.resolve("java-home"), "--jdk");
    assertThat(offline.exit).isEqualTo(1);
    assertThat(offline.err)
        .contains("none could be fetched", "does not answer", "KSERF_JDK_MIRROR");

    String archive = archiveIn(offline.err);
    Process packed =
        new ProcessBuilder("tar", "-czf", mirror.resolve(archive).toString(), "jdk")
            .directory(folder.toFile())
            .start();
    assertThat(packed.waitFor()).isZero();
    Path sum = mirror.resolve(archive + ".sha256.txt");
    Files.writeString(sum, "0000  " + archive);
    assertThat(run(bin.resolve("java-home"), "--jdk").err).contains("is damaged");

    byte[] digest =
        MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(mirror.resolve(archive)));
    Files.writeString(sum, HexFormat.of().formatHex(digest) + "  " + archive);
    Outcome fetched = run(bin.resolve("java-home"), "--jdk");
    assertThat(fetched.exit).as(fetched.err).isZero();
    assertThat(Path.of(fetched.out.getLast(), "release")).exists();
  }

  /** The name of the archive that curl did not find. */
  private static String archiveIn(String complaint) {
    var name = Pattern.compile("OpenJDK[^ /]*?[.]tar[.]gz").matcher(complaint);
    assertThat(name.find()).as(complaint).isTrue();
    return name.group();
  }

  @Test
  void theAgentIsTheQuarkusApplicationWithUnchangedArguments() throws Exception {
    Outcome outcome = run(LAUNCHER, "agent", "-tag", "a b=c*", "-join=x");
    assertThat(outcome.exit).isEqualTo(7);
    assertThat(outcome.out)
        .contains("-XX:+UseSerialGC", "--enable-native-access=ALL-UNNAMED")
        .endsWith("-jar", folder + "/my app/quarkus-run.jar", "agent", "-tag", "a b=c*", "-join=x");
  }

  @Test
  void everyOtherCommandRunsFromTheCliJar() throws Exception {
    String jar = folder + "/my app/lib/main/io.kserf.kserf-cli-1.jar";
    assertThat(run(LAUNCHER, "event", "deploy", "").out)
        .endsWith("-cp", jar, "io.kserf.cli.CliMain", "event", "deploy", "");
  }

  @Test
  void theAgentsVersionAndHelpDoNotStartQuarkus() throws Exception {
    assertThat(run(LAUNCHER, "agent", "-v").out).contains("io.kserf.cli.CliMain");
    assertThat(run(LAUNCHER, "agent", "--help").out).contains("io.kserf.cli.CliMain");
  }

  @Test
  void theJvmReplacesTheLaunchersProcessSoThatSignalsReachIt() throws Exception {
    Process process = start(LAUNCHER, "members");
    String out = new String(process.getInputStream().readAllBytes());
    assertThat(out).startsWith("pid=" + process.pid() + "\n");
  }

  @Test
  void theLauncherFindsItselfThroughLinks() throws Exception {
    Path bin = Files.createDirectories(folder.resolve("bin"));
    Path absolute = Files.createSymbolicLink(bin.resolve("serf"), LAUNCHER.toAbsolutePath());
    Path relative = Files.createSymbolicLink(folder.resolve("k"), Path.of("bin/serf"));
    assertThat(run(absolute, "members").exit).isEqualTo(7);
    assertThat(run(relative, "members").exit).isEqualTo(7);
  }

  @Test
  void asAKubectlPluginItRunsCommandsOnKubernetes() throws Exception {
    assertThat(run(LAUNCHER.resolveSibling("kubectl-kserf"), "-serfcluster=fleet", "members").out)
        .endsWith("io.kserf.cli.CliMain", "kubectl", "-serfcluster=fleet", "members");
  }

  @Test
  void onlyCommandsAreLimitedToTheFirstCompilerTier() throws Exception {
    assertThat(run(LAUNCHER, "agent").out).noneMatch(word -> word.contains("TieredStopAtLevel"));
    assertThat(run(LAUNCHER, "members").out).contains("-XX:TieredStopAtLevel=1");
  }

  @Test
  void eachKindOfStartUsesItsOwnAotCache() throws Exception {
    for (String aotCache : List.of("agent", "agent-http", "command")) {
      record(aotCache);
    }
    assertThat(aotCache("members")).isEqualTo("command");
    assertThat(aotCache("agent", "-h")).isEqualTo("command");
    assertThat(aotCache("agent", "-node=x")).isEqualTo("agent");
    assertThat(aotCache("agent", "-http-addr=127.0.0.1:0")).isEqualTo("agent-http");
    assertThat(aotCache("agent", "-http-addr", "127.0.0.1:0")).isEqualTo("agent-http");
    Path config = folder.resolve("agent.json");
    Files.writeString(config, "{\"http_addr\": \"127.0.0.1:0\"}");
    assertThat(aotCache("agent", "-config-file=" + config)).isEqualTo("agent-http");
    assertThat(aotCache("agent", "-config-dir", folder.toString())).isEqualTo("agent-http");
    Files.writeString(config, "{}");
    assertThat(aotCache("agent", "-config-file=" + config)).isEqualTo("agent");
  }

  /** Creates an AOT cache as kserf-aot does. */
  private void record(String aotCache) throws Exception {
    Path file = Path.of(environment.get("KSERF_APP")).resolve(aotCache + ".aot");
    environment.put("KSERF_AOT_TRAINING", file.toString());
    run(LAUNCHER, "members");
    environment.remove("KSERF_AOT_TRAINING");
    Files.writeString(file, "recorded");
  }

  /**
   * A file that is copied with {@code cp -p} or unpacked keeps its old time, so its size is
   * compared, too.
   */
  @ParameterizedTest
  @ValueSource(strings = {"app/kserf-app-1.jar", "lib/main/io.kserf.kserf-swim-1.jar"})
  void anAotCacheIsNotUsedOnceAnyLibraryWasReplaced(String replaced) throws Exception {
    record("command");
    Path jar = Path.of(environment.get("KSERF_APP")).resolve(replaced);
    FileTime before = Files.getLastModifiedTime(jar);

    Files.writeString(jar, "of another size");
    Files.setLastModifiedTime(jar, before);
    assertThat(aotCache("members")).isEmpty();

    Files.writeString(jar, "");
    Files.setLastModifiedTime(jar, before);
    assertThat(aotCache("members")).isEqualTo("command");

    Files.setLastModifiedTime(jar, FileTime.from(before.toInstant().minusSeconds(2)));
    assertThat(aotCache("members")).isEmpty();
  }

  @Test
  void anAotCacheIsNotUsedWithAnotherJava() throws Exception {
    record("command");
    Path release = Path.of(environment.get("JAVA_HOME")).resolve("release");
    Files.writeString(release, "JAVA_VERSION=\"25.0.4\"\n");
    assertThat(aotCache("members")).isEmpty();
  }

  @Test
  void anAotCacheIsNotUsedWithOptionsThatItWasNotMadeFor() throws Exception {
    record("command");
    environment.put("JAVA_TOOL_OPTIONS", "-XX:+UseZGC");
    assertThat(aotCache("members")).isEmpty();
    environment.put("JAVA_TOOL_OPTIONS", "-Xmx1g -XX:+UseG1GC");
    assertThat(aotCache("members")).isEqualTo("command");
  }

  /** The name of the AOT cache that the launcher passes to the JVM, or an empty string. */
  private String aotCache(String... words) throws Exception {
    String option = "-XX:AOTCache=" + folder + "/my app/";
    return run(LAUNCHER, words).out.stream()
        .filter(word -> word.startsWith(option))
        .map(word -> word.substring(option.length()).replace(".aot", ""))
        .findFirst()
        .orElse("");
  }

  @Test
  void aTrainingRunIsStartedInsteadOfTheCommandAndIsRecorded() throws Exception {
    environment.put("KSERF_AOT_TRAINING", folder + "/my app/new");
    assertThat(run(LAUNCHER, "members").out)
        .contains("-XX:AOTCacheOutput=" + folder + "/my app/new")
        .endsWith("io.kserf.cli.CommandAotTrainingRun", "members");
    assertThat(run(LAUNCHER, "agent", "-http-addr").out)
        .endsWith("aot-training", "agent", "-http-addr");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "KSERF_JAVA_OPTS", "_JAVA_OPTIONS"})
  void optionsOfTheUserReplaceOurs(String variable) throws Exception {
    // The options contain newlines, as in a YAML block.
    environment.put(variable, "-Xms1g -XX:-UseCompactObjectHeaders\n-Xss1m\n-XX:+UseG1GC\n");
    for (String command : List.of("agent", "members")) {
      assertThat(run(LAUNCHER, command).out)
          .contains("-XX:-UsePerfData", "-Dfile.encoding=UTF-8")
          .doesNotContain("-XX:+UseSerialGC", "-XX:+UseCompactObjectHeaders", "-Xss512k")
          .noneMatch(word -> word.startsWith("-Xmx") || word.startsWith("-XX:NewSize"));
    }
  }

  @Test
  void anAgentUsesIpv4AndIpv6WhateverJavaToolOptionsPrefer() throws Exception {
    environment.put("JAVA_TOOL_OPTIONS", "-Djava.net.preferIPv4Stack=true");
    assertThat(run(LAUNCHER, "agent").out).contains("-Djava.net.preferIPv4Stack=false");
  }

  @Test
  void furtherJvmOptionsComeBehindOurs() throws Exception {
    environment.put("KSERF_JAVA_OPTS", "-Xmx1g -Dx=y");
    List<String> out = run(LAUNCHER, "agent").out;
    assertThat(out).containsSubsequence("-XX:+UseSerialGC", "-Xmx1g", "-Dx=y", "-jar");
  }

  @Test
  void diagnosticOptionsAreUnlockedBeforeOursEvenIfTheUserUnlocksThem() throws Exception {
    environment.put("KSERF_JAVA_OPTS", "-XX:+UnlockDiagnosticVMOptions");
    assertThat(run(LAUNCHER, "agent").out)
        .containsSubsequence("-XX:+UnlockDiagnosticVMOptions", "-XX:ArchiveRelocationMode=0");
  }

  @Test
  void javaUsesUtf8InAnyLocaleAndAnAgentGetsTheOriginalLocale() throws Exception {
    assertThat(run(LAUNCHER, "members").out).contains("LC_ALL=C.UTF-8 KSERF_LC_ALL=unset");
    assertThat(run(LAUNCHER, "agent").out).contains("LC_ALL=C.UTF-8 KSERF_LC_ALL=");
    for (String locale : List.of("C", "de_DE.UTF-8")) {
      environment.put("LC_ALL", locale);
      assertThat(run(LAUNCHER, "members").out).contains("LC_ALL=C.UTF-8 KSERF_LC_ALL=unset");
      assertThat(run(LAUNCHER, "agent").out).contains("LC_ALL=C.UTF-8 KSERF_LC_ALL=" + locale);
    }
  }

  @Test
  void aConfigurationFromAPipeIsLeftForTheAgent() throws Exception {
    Path java = Path.of(environment.get("JAVA_HOME"), "bin", "java");
    ProgramFile.write(java, "#!/bin/sh\ncat\n");
    Process process = start(LAUNCHER, "agent", "-config-file=/dev/stdin");
    try (var in = process.getOutputStream()) {
      in.write("{\"http_addr\": \"127.0.0.1:0\"}".getBytes());
    }
    assertThat(new String(process.getInputStream().readAllBytes())).contains("http_addr");
  }

  /** An init system may start it with an empty environment. */
  @Test
  void javaIsFoundWithoutAHome() throws Exception {
    var builder = new ProcessBuilder(LAUNCHER.resolveSibling("java-home").toString());
    builder.environment().clear();
    builder.environment().put("JAVA_HOME_25_X64", environment.get("JAVA_HOME"));
    Process process = builder.start();
    assertThat(new String(process.getErrorStream().readAllBytes())).isEmpty();
    assertThat(process.waitFor()).isZero();
  }

  @Test
  void anApplicationThatIsNotBuiltIsReportedInOneLine() throws Exception {
    environment.put("KSERF_APP", folder.resolve("nothing").toString());
    Outcome outcome = run(LAUNCHER, "members");
    assertThat(outcome.exit).isEqualTo(1);
    assertThat(outcome.out).isEmpty();
    assertThat(outcome.err).hasLineCount(1).contains("run ./mvnw -pl agent/app -am package first");
  }

  private Outcome run(Path launcher, String... words) throws Exception {
    Process process = start(launcher, words);
    String out = new String(process.getInputStream().readAllBytes());
    String err = new String(process.getErrorStream().readAllBytes());
    assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
    return new Outcome(process.exitValue(), lines(out), err);
  }

  private static List<String> lines(String out) {
    String[] lines = out.split("\n", -1); // The last element is the text after the final newline.
    return List.of(lines).subList(0, lines.length - 1);
  }

  private Process start(Path launcher, String... words) throws IOException {
    List<String> command = new ArrayList<>(List.of(launcher.toString()));
    command.addAll(List.of(words));
    var builder = new ProcessBuilder(command);
    builder.environment().keySet().removeIf(name -> name.startsWith("LC_") || name.equals("LANG"));
    builder.environment().keySet().removeIf(name -> name.endsWith("_OPTIONS"));
    builder.environment().remove("KSERF_JAVA_OPTS");
    builder.environment().putAll(environment);
    return builder.start();
  }
}
