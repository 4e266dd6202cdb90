package io.kserf.images;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.binaries.FreePorts;
import io.kserf.binaries.ProcessResult;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Checks the content of the images, and runs it as a container engine would. */
class ImagesIT {
  private static final long MOST_BYTES = 70_000_000;
  private static final Duration DEADLINE = Duration.ofSeconds(90);

  /** Logs the source of each loaded class to classes.log. */
  private static final Map<String, String> CLASSES =
      Map.of("JAVA_TOOL_OPTIONS", "-Xlog:class+load=info:file=/tmp/classes.log");

  @TempDir Path folder;
  private Path tmp = Path.of("");
  private Path output = Path.of("");
  private final List<Process> started = new java.util.ArrayList<>();

  @BeforeEach
  void anEmptyTmp() throws IOException {
    tmp = Files.createDirectory(folder.resolve("tmp"));
    Files.setPosixFilePermissions(tmp, PosixFilePermissions.fromString("rwxrwxrwx"));
    output = folder.resolve("output.log");
  }

  @AfterEach
  void stop() throws InterruptedException {
    for (Process process : started) {
      process.destroyForcibly().waitFor();
    }
  }

  @ParameterizedTest
  @EnumSource
  void anImageIsSmallAndHasNoShell(ImageProgram program) throws Exception {
    var image = UnpackedImage.of(program.title, folder);
    assertThat(compressedSize(image.archive)).isLessThanOrEqualTo(MOST_BYTES);
    assertThat(image.config.at("/config/User").asText()).isEqualTo("65532:65532");
    var labels = image.config.at("/config/Labels");
    assertThat(labels.path("org.opencontainers.image.licenses").asText()).isEqualTo("Apache-2.0");
    assertThat(labels.path("org.opencontainers.image.version").asText()).isNotEmpty();
    var entrypoint = "/opt/kserf/bin/" + program.title;
    assertThat(image.config.at("/config/Entrypoint/0").asText()).isEqualTo(entrypoint);
    assertThat(image.root.resolve("opt/kserf/" + program.title + ".cdx.json"))
        .content()
        .contains("libc6", "openjdk");
    try (var files = Files.walk(image.root)) {
      var programs =
          files
              .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
              .map(file -> "/" + image.root.relativize(file))
              .filter(file -> !file.contains(".so") && !file.endsWith("/jspawnhelper"));
      assertThat(programs).containsExactly(entrypoint);
    }
  }

  /** The size of the image as a registry stores it. */
  private static long compressedSize(Path archive) throws IOException, InterruptedException {
    return Long.parseLong(
        ProcessResult.run("sh", "-c", "gzip <\"$0\" | wc -c", archive).orFail().strip());
  }

  @Test
  void theAgentAnswersCommandsAndStartsFromItsAotCacheIfItHasOne() throws Exception {
    var image = UnpackedImage.of(ImageProgram.AGENT.title, folder);
    String rpc = "127.0.0.1:" + FreePorts.free();
    String http = "127.0.0.1:" + FreePorts.free();
    var agent =
        image.start(
            tmp,
            output,
            CLASSES,
            "agent",
            "-node=in-an-image",
            "-bind=127.0.0.1:" + FreePorts.free(),
            "-rpc-addr=" + rpc,
            "-http-addr=" + http);
    started.add(agent);
    await().atMost(DEADLINE).until(() -> health(http + "/q/health/ready") == 200);
    assertThat(image.run(tmp, "members", "-rpc-addr=" + rpc))
        .contains("in-an-image", "alive")
        .as("the JVM's warnings about unsuitable options")
        .doesNotContain("warning");
    assertThatAJvmTakesClassesFromTheAotCache();

    agent.destroy();
    assertThat(agent.waitFor()).as(Files.readString(output)).isIn(0, 1);
  }

  @Test
  void theOperatorWaitsForAnApiServerAndStartsFromItsAotCacheIfItHasOne() throws Exception {
    var image = UnpackedImage.of(ImageProgram.OPERATOR.title, folder);
    int port = FreePorts.free();
    var environment = new HashMap<>(CLASSES);
    environment.put("QUARKUS_HTTP_PORT", String.valueOf(port));
    environment.put("KUBERNETES_MASTER", "http://127.0.0.1:1");
    started.add(image.start(tmp, output, environment));
    await()
        .atMost(DEADLINE)
        .untilAsserted(
            () ->
                assertThat(Files.readString(output, UTF_8))
                    .contains("waiting: the API server at http://127.0.0.1:1"));
    await().atMost(DEADLINE).until(() -> health("127.0.0.1:" + port + "/q/health/live") == 200);
    assertThatAJvmTakesClassesFromTheAotCache();
  }

  /** A few classes, such as library lambdas and proxies, are generated at every start. */
  private void assertThatAJvmTakesClassesFromTheAotCache() throws IOException {
    if (Boolean.getBoolean("images.native")) {
      return;
    }
    List<String> classes = Files.readAllLines(tmp.resolve("classes.log"));
    long recorded =
        classes.stream().filter(line -> line.contains("source: shared objects file")).count();
    assertThat(recorded).isGreaterThan(classes.size() * 8L / 10);
  }

  private static int health(String address) throws InterruptedException {
    try (var client = HttpClient.newHttpClient()) {
      var request = HttpRequest.newBuilder(URI.create("http://" + address)).build();
      return client.send(request, BodyHandlers.discarding()).statusCode();
    } catch (IOException e) {
      return 0;
    }
  }
}
