package io.kserf.binaries;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The programs that {@code testing/binaries/fetch} provides. Only tests with the tag {@code full}
 * may use programs other than {@link #KUBERNETES} and {@link #SERF}. Any thread may call these
 * methods.
 */
public enum FetchedBinary {
  /** The directory with etcd, kube-apiserver, kubectl and other Kubernetes programs. */
  KUBERNETES("kubernetes", "a real API server"),
  /** HashiCorp's serf, in the version that Kserf is compared with. */
  SERF("serf", "HashiCorp's serf"),
  /** The oldest serf version that is still in use. Only Debian packages it. */
  SERF_0_9("serf-0.9", "HashiCorp's serf 0.9"),
  /** A directory for {@code PYTHONPATH} that holds third-party RPC clients. */
  PYTHON_CLIENT("python-client", "RPC clients for Python"),
  /** The directory whose {@code node_modules} holds a third-party RPC client for Node.js. */
  NODE_CLIENT("node-client", "an RPC client for Node.js"),
  TMUX("tmux", "a terminal"),
  ZSH("zsh", "zsh"),
  FISH("fish", "fish"),
  /** Prometheus. Its rule tester, {@code promtool}, is in the same directory. */
  PROMETHEUS("prometheus", "Prometheus"),
  /** The directory with an image layer {@code NAME.tar.gz} for each server. */
  SERVERS("servers", "the servers that reload their configuration"),
  /** The driver for {@code chromium}, which is in the same directory. */
  CHROMEDRIVER("chromedriver", "a browser"),
  HELM("helm", "Helm 4"),
  /** Builds and pushes container images. */
  CRANE("crane", "container images"),
  /** Configures the firewall of a network namespace. */
  NFT("nft", "a firewall"),
  /** The PostgreSQL server. {@code initdb} is in the same directory. */
  POSTGRES("postgres", "PostgreSQL"),
  /** The directory with fence_ipmilan, fence_redfish, ipmitool and the BMC simulator ipmi_sim. */
  FENCE_AGENTS("fence-agents", "fence agents"),
  /**
   * The root file system of a fresh Debian installation with curl and systemd. The nginx packages
   * are in {@code var/cache/apt/archives}.
   */
  NEW_DEBIAN("new-debian", "a fresh Debian");

  /** The path of a program, or the reason why it is unavailable. */
  private record Outcome(Optional<Path> path, String problem) {}

  private final String word;
  private final String purpose;
  private @Nullable Outcome outcome;

  /**
   * @param word the argument for the script
   * @param purpose completes the words "the tests with"
   */
  FetchedBinary(String word, String purpose) {
    this.word = word;
    this.purpose = purpose;
  }

  /**
   * Returns the program's path. The first call may take minutes. If the program is unavailable, the
   * calling test is skipped. With {@code CI=true} the test fails instead, except for programs that
   * only Debian provides: {@link #SERF_0_9}, {@link #ZSH} and {@link #FISH}.
   */
  public Path orSkip() {
    if (find().isPresent()) {
      return find().get();
    }
    var what = "the tests with %s (%s)".formatted(purpose, outcome().problem());
    throw switch (this) {
      case SERF_0_9, ZSH, FISH -> MissingPrerequisite.skip(what);
      default -> MissingPrerequisite.skipOrFail(what);
    };
  }

  /**
   * Returns the program's path, or nothing if it is unavailable. The first call may take minutes.
   */
  public Optional<Path> find() {
    if (this != KUBERNETES && this != SERF) {
      FullSuite.require(word);
    }
    return outcome().path();
  }

  private synchronized Outcome outcome() {
    if (outcome == null) {
      try {
        outcome = fetch();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return outcome;
  }

  /** Runs the script, and shows its progress in the build's output. */
  private Outcome fetch() throws IOException {
    var script = Repository.path("testing/binaries/fetch").toString();
    var process = new ProcessBuilder(script, word).redirectErrorStream(true).start();
    var last = "testing/binaries/fetch printed nothing";
    try (var output = process.inputReader()) {
      for (String line; (line = output.readLine()) != null; last = line) {
        if (!line.startsWith(word + "=") && !line.contains(": unavailable: ")) {
          MissingPrerequisite.CONSOLE.println(line);
        }
      }
    }
    return process.onExit().join().exitValue() == 0
        ? new Outcome(Optional.of(Path.of(last.substring(word.length() + 1))), "")
        : new Outcome(Optional.empty(), last);
  }
}
