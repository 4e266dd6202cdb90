package io.kserf.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.binaries.FetchedBinary;
import io.kserf.binaries.ProcessResult;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** A program that a cluster's administrator uses. */
record Program(Path file, Path kubeconfig) {
  static Program kubectl(Cluster cluster) {
    var file = FetchedBinary.KUBERNETES.orSkip().resolve("kubectl");
    return new Program(file, cluster.kubeconfig());
  }

  static Program helm(Cluster cluster) {
    return new Program(FetchedBinary.HELM.orSkip(), cluster.kubeconfig());
  }

  /** Returns the output of a command. Errors go to the test's own output. */
  String run(List<String> words) {
    return run(words, "");
  }

  String run(List<String> words, String input) {
    var command = Stream.concat(Stream.of(file.toString()), words.stream()).toList();
    var builder = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
    builder.environment().put("KUBECONFIG", kubeconfig.toString());
    var result = ProcessResult.run(builder, input);
    assertThat(result.exit()).as("%s: %s", command, result.text()).isZero();
    return result.text().strip();
  }
}
