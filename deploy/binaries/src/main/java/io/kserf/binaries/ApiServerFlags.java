package io.kserf.binaries;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The flags of kube-apiserver that depend on the version of etcd. */
public final class ApiServerFlags {
  private ApiServerFlags() {}

  /**
   * Returns the words, followed by the flags that {@code deploy/binaries/api-server-flags} prints.
   *
   * @param binaries the directory of {@link FetchedBinary#KUBERNETES}
   */
  public static List<String> appendedTo(Path binaries, String... words) {
    var script = Repository.path("deploy/binaries/api-server-flags").toString();
    var command =
        new ProcessBuilder(script, binaries.toString())
            .redirectError(ProcessBuilder.Redirect.INHERIT);
    try (var output = command.start().inputReader()) {
      return Stream.concat(Stream.of(words), output.lines()).toList();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot run " + script, e);
    }
  }
}
