package io.kserf.node.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.node.Members;
import io.kserf.node.Serf;
import io.kserf.node.SerfConfig;
import io.kserf.swim.Log;
import io.netty.util.internal.PlatformDependent;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs an application in its own JVM, because Netty chooses only once whether to use Unsafe. */
class UnsafeWarningTest {
  /** Joins two members, which uses both UDP and TCP. */
  static final class TwoMemberProgram {
    public static void main(String[] args) {
      SerfConfig config = SerfConfig.lan().bind("127.71.20.1:0").log(Log.silent());
      try (Serf a = Serf.create(config.name("a"));
          Serf b = Serf.create(config.name("b"))) {
        b.join(List.of(a.localMember().address().toString()));
        System.out.println(
            b.members().size() + " members, Unsafe: " + PlatformDependent.hasUnsafe());
      }
    }
  }

  @TempDir private Path applicationClasses;

  private List<String> run(String... options) throws Exception {
    var classPath = new ArrayList<>(List.of(applicationClasses.toString()));
    Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
        .filter(entry -> !entry.contains("netty-codec"))
        .forEach(classPath::add);
    var command = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java"));
    command.addAll(List.of(options));
    command.addAll(List.of("-cp", String.join(File.pathSeparator, classPath)));
    command.add(TwoMemberProgram.class.getName());
    var builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().keySet().removeAll(List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS"));
    Process process = builder.start();
    try {
      assertThat(process.waitFor(Members.SOON)).isTrue();
      return process.inputReader().readAllLines();
    } finally {
      process.destroyForcibly();
    }
  }

  @Test
  void anApplicationWithDefaultOptionsStartsWithoutWarnings() throws Exception {
    assertThat(run()).containsExactly("2 members, Unsafe: false");
  }

  @Test
  void theOptionThatTheAgentSetsIsRespected() throws Exception {
    assertThat(run("--sun-misc-unsafe-memory-access=allow"))
        .containsExactly("2 members, Unsafe: true");
  }

  @Test
  void anApplicationsOwnNettyIsLeftAlone() throws Exception {
    Path codec = Files.createDirectories(applicationClasses.resolve("io/netty/handler/codec"));
    Files.createFile(codec.resolve("ByteToMessageDecoder.class"));

    assertThat(run()).contains("2 members, Unsafe: true");
  }
}
