package io.kserf.binaries;

import java.io.UncheckedIOException;
import java.nio.file.Path;

/** Provides tests with programs and files that are distributed only as Go modules. */
public final class GoProgram {

  private GoProgram() {}

  /**
   * Builds the program in a Maven module's src/test/go. Go caches its builds, so only the first
   * call is slow. If Go is missing, the calling test is skipped, or fails with {@code CI=true}.
   *
   * @param module the Maven module's directory, relative to the repository root
   * @return the path of the executable
   */
  public static Path buildOrSkip(String module) {
    return buildOrSkip(module, "src/test/go", ".", "test-program");
  }

  /** Builds the program in a subdirectory of src/test/go that has its own go.mod. */
  public static Path buildOrSkip(String module, String directory) {
    return buildOrSkip(module, "src/test/go/" + directory, ".", directory);
  }

  /**
   * Builds a third-party program in the version that src/test/go/go.mod pins.
   *
   * @param main the program's package, such as {@code sigs.k8s.io/krew/cmd/krew}
   */
  public static Path buildToolOrSkip(String module, String main) {
    return buildOrSkip(module, "src/test/go", main, main.substring(main.lastIndexOf('/') + 1));
  }

  /**
   * Downloads the sources of a third-party Go module. Skips or fails the test if Go is missing.
   *
   * @param module the module and its version, such as {@code sigs.k8s.io/cluster-api@v1.14.2}
   * @return the directory that holds the sources
   */
  public static Path sourcesOrSkip(String module) {
    var answer = run("go", "mod", "download", "-json", module);
    return Path.of(answer.replaceFirst("(?s).*\"Dir\": \"([^\"]*)\".*", "$1"));
  }

  private static Path buildOrSkip(String module, String sources, String main, String name) {
    var directory = Repository.path(module);
    var source = directory.resolve(sources);
    var program = directory.resolve("target").resolve(name);
    // Tests need no symbols, so the linker need not write them.
    run("go", "-C", source.toString(), "build", "-ldflags=-s -w", "-o", program.toString(), main);
    return program;
  }

  private static String run(String... words) {
    FullSuite.require("Go");
    var command = new ProcessBuilder(words);
    command.environment().put("GO111MODULE", "on");
    command.environment().put("GOWORK", "off");
    command.environment().put("GOTOOLCHAIN", "local");
    command.environment().put("CGO_ENABLED", "0");
    command.environment().put("GOFLAGS", "-mod=readonly -buildvcs=false");
    var text = String.join(" ", words);
    try {
      var result = ProcessResult.run(command);
      if (result.exit() != 0) {
        throw MissingPrerequisite.skipOrFail(
            "the tests with Go programs (%s failed; is Go 1.26 or newer installed?): %s"
                .formatted(text, result.text()));
      }
      return result.text();
    } catch (UncheckedIOException e) {
      throw MissingPrerequisite.skipOrFail("the tests with Go programs (install Go 1.26 or newer)");
    }
  }
}
