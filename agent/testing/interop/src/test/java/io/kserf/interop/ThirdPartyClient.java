package io.kserf.interop;

import io.kserf.binaries.FetchedBinary;
import io.kserf.binaries.GoProgram;
import io.kserf.binaries.Repository;
import java.nio.file.Path;
import java.util.List;

/**
 * Test programs that control an agent through third-party RPC clients, and print the same report in
 * every language. Their arguments are an RPC address, a token, another member's gossip address, the
 * cluster's key and a new key.
 */
enum ThirdPartyClient {
  /** HashiCorp's own client. */
  GO,
  PYTHON,
  NODE;

  private static final Path INTEROP = Repository.path("agent/testing/interop");

  private final Lazy<List<String>> command = new Lazy<>(this::prepare);

  /** If the language is not installed, skips the test, or fails it in CI. */
  List<String> commandOrSkip() {
    return command.get();
  }

  private List<String> prepare() {
    return switch (this) {
      case GO -> List.of(GoProgram.buildOrSkip("agent/testing/interop").toString());
      case PYTHON ->
          List.of(
              "env",
              "PYTHONPATH=" + FetchedBinary.PYTHON_CLIENT.orSkip(),
              "PYTHONDONTWRITEBYTECODE=1",
              "python3",
              "-Wignore",
              source("python/client.py"));
      case NODE ->
          List.of(
              "env",
              "NODE_PATH=" + FetchedBinary.NODE_CLIENT.orSkip().resolve("node_modules"),
              "node",
              source("node/client.js"));
    };
  }

  private static String source(String name) {
    return INTEROP.resolve("src/test").resolve(name).toString();
  }
}
