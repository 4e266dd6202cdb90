package io.kserf.binaries;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;

/** Programs and files that exist only as modules of Go, for tests. */
public final class GoProgram {
  private static final Map<String, String> ENVIRONMENT =
      Map.of(
          "GO111MODULE",
          "on",
          "GOWORK",
          "off",
          "GOTOOLCHAIN",
          "local",
          "CGO_ENABLED",
          "0",
          "GOFLAGS",
          "-mod=readonly -buildvcs=false");

  private GoProgram() {}

  /**
   * Builds it. Go keeps what it has built before: this takes a second, except for the first time.
   * Skips the calling test where Go is missing, or fails it where {@code CI=true}.
   *
   * @param module the folder of the Maven module that has it in src/test/go, from the root of this
   *     repository
   * @return the program
   */
  public static Path buildOrSkip(String module) {
    return buildOrSkip(module, "src/test/go", ".", "test-program");
  }

  /**
   * Builds the program in a folder of src/test/go that has a go.mod of its own, in the same way.
   */
  public static Path buildOrSkip(String module, String folder) {
    return buildOrSkip(module, "src/test/go/" + folder, ".", folder);
  }

  /**
   * Builds a program of others in the same way. The version is that in src/test/go/go.mod.
   *
   * @param main its package, such as {@code sigs.k8s.io/krew/cmd/krew}
   */
  public static Path buildToolOrSkip(String module, String main) {
    return buildOrSkip(module, "src/test/go", main, main.substring(main.lastIndexOf('/') + 1));
  }

  /**
   * Downloads the sources of others, for the files in them; skips or fails the test as above.
   *
   * @param module with its version, such as {@code sigs.k8s.io/cluster-api@v1.14.2}
   * @return their folder
   */
  public static Path sourcesOrSkip(String module) {
    var answer = run("go", "mod", "download", "-json", module);
    return Path.of(answer.replaceFirst("(?s).*\"Dir\": \"([^\"]*)\".*", "$1"));
  }

  private static Path buildOrSkip(String module, String sources, String main, String name) {
    var folder = Repository.path(module);
    var source = folder.resolve(sources);
    var program = folder.resolve("target").resolve(name);
    // Tests need no symbols, so the linker need not write them.
    run("go", "-C", source.toString(), "build", "-ldflags=-s -w", "-o", program.toString(), main);
    return program;
  }

  private static String run(String... words) {
    var command = new ProcessBuilder(words).redirectErrorStream(true);
    command.environment().putAll(ENVIRONMENT);
    var text = String.join(" ", words);
    try {
      var process = command.start();
      process.getOutputStream().close();
      var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      if (process.waitFor() != 0) {
        throw MissingPrerequisite.skipOrFail(
            "%s failed (is Go 1.26 or newer installed?): %s".formatted(text, output));
      }
      return output;
    } catch (IOException e) {
      throw MissingPrerequisite.skipOrFail("Go is needed for " + text + ": " + e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted at " + text, e);
    }
  }
}
