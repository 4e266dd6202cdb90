package io.kserf.binaries;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;

/** The programs that {@code deploy/binaries/fetch} provides, with their names there. */
public enum FetchedBinary {
  /** The folder with etcd, kube-apiserver, kubectl and other programs of Kubernetes. */
  KUBERNETES("kubernetes"),
  /** HashiCorp's serf, of the version that this project is measured against. */
  SERF("serf"),
  /** The oldest serf that is still found on machines. Only Debian packages it. */
  SERF_0_9("serf-0.9"),
  /** The folder with packages for Python that connect to agents, as {@code PYTHONPATH} takes it. */
  PYTHON_CLIENT("python-client"),
  /** The folder whose {@code node_modules} holds a package for Node.js that connects to agents. */
  NODE_CLIENT("node-client"),
  /** A terminal for programs under test. */
  TMUX("tmux"),
  ZSH("zsh"),
  FISH("fish"),
  /** Its tester of rules, {@code promtool}, is in the same folder. */
  PROMETHEUS("prometheus"),
  /** Drives the browser {@code chromium}, which is in the same folder. */
  CHROMEDRIVER("chromedriver"),
  /** Helm 4. */
  HELM("helm"),
  /** Sets the firewall of a network namespace. */
  NFT("nft"),
  /**
   * The folder with the files of a newly installed Debian with curl and systemd. The packages of
   * nginx are in {@code var/cache/apt/archives}.
   */
  NEW_DEBIAN("new-debian");

  private final String word;

  FetchedBinary(String word) {
    this.word = word;
  }

  /**
   * Returns its path; the first call may take minutes. If it is unavailable, the calling test is
   * skipped, or with {@code CI=true} fails, except for those that only Debian provides: {@link
   * #SERF_0_9}, {@link #ZSH}, {@link #FISH}.
   */
  public Path orSkip() {
    return find()
        .orElseThrow(
            () -> {
              String what =
                  word + " cannot be had: a line of deploy/binaries/fetch above says what it needs";
              return switch (this) {
                case SERF_0_9, ZSH, FISH -> MissingPrerequisite.skip(what);
                default -> MissingPrerequisite.skipOrFail(what);
              };
            });
  }

  /** Returns its path, or nothing if it is unavailable. The first call may take minutes. */
  public Optional<Path> find() {
    var fetch = Repository.path("deploy/binaries/fetch").toString();
    try {
      // Its progress and errors go to the test's own output.
      Process process =
          new ProcessBuilder(fetch, word).redirectError(ProcessBuilder.Redirect.INHERIT).start();
      process.getOutputStream().close();
      var answer = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      return process.waitFor() == 0
          ? Optional.of(Path.of(answer.strip().substring(word.length() + 1)))
          : Optional.empty();
    } catch (IOException e) {
      throw new UncheckedIOException("cannot run " + fetch, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while " + fetch + " ran", e);
    }
  }
}
