package io.kserf.binaries;

import java.nio.file.Path;
import java.util.Optional;

/** The programs that {@code testing/binaries/fetch} provides. */
public enum FetchedBinary {
  /** The directory with etcd, kube-apiserver, kubectl and other Kubernetes programs. */
  KUBERNETES("kubernetes"),
  /** HashiCorp's serf, in the version that Kserf is compared with. */
  SERF("serf"),
  /** The oldest serf version that is still in use. Only Debian packages it. */
  SERF_0_9("serf-0.9"),
  /** A directory for {@code PYTHONPATH} that holds third-party RPC clients. */
  PYTHON_CLIENT("python-client"),
  /** The directory whose {@code node_modules} holds a third-party RPC client for Node.js. */
  NODE_CLIENT("node-client"),
  /** A terminal for programs under test. */
  TMUX("tmux"),
  ZSH("zsh"),
  FISH("fish"),
  /** Prometheus. Its rule tester, {@code promtool}, is in the same directory. */
  PROMETHEUS("prometheus"),
  /** The driver for {@code chromium}, which is in the same directory. */
  CHROMEDRIVER("chromedriver"),
  /** Helm 4. */
  HELM("helm"),
  /** Builds and pushes container images. */
  CRANE("crane"),
  /** Configures the firewall of a network namespace. */
  NFT("nft"),
  /** The PostgreSQL server. {@code initdb} is in the same directory. */
  POSTGRES("postgres"),

  /** The directory with fence_ipmilan, fence_redfish, ipmitool and the BMC simulator ipmi_sim. */
  FENCE_AGENTS("fence-agents"),
  /**
   * The root file system of a fresh Debian installation with curl and systemd. The nginx packages
   * are in {@code var/cache/apt/archives}.
   */
  NEW_DEBIAN("new-debian");

  private final String word;

  FetchedBinary(String word) {
    this.word = word;
  }

  /**
   * Returns the program's path. The first call may take minutes. If the program is unavailable, the
   * calling test is skipped. With {@code CI=true} the test fails instead, except for programs that
   * only Debian provides: {@link #SERF_0_9}, {@link #ZSH} and {@link #FISH}.
   */
  public Path orSkip() {
    return find()
        .orElseThrow(
            () -> {
              String what =
                  word + " is unavailable: see the output of testing/binaries/fetch above";
              return switch (this) {
                case SERF_0_9, ZSH, FISH -> MissingPrerequisite.skip(what);
                default -> MissingPrerequisite.skipOrFail(what);
              };
            });
  }

  /**
   * Returns the program's path, or nothing if it is unavailable. The first call may take minutes.
   */
  public Optional<Path> find() {
    var fetch = Repository.path("testing/binaries/fetch").toString();
    // The script's progress and errors go to the build's output.
    var result =
        ProcessResult.run(
            new ProcessBuilder(fetch, word).redirectError(ProcessBuilder.Redirect.INHERIT));
    return result.exit() == 0
        ? Optional.of(Path.of(result.text().strip().substring(word.length() + 1)))
        : Optional.empty();
  }
}
