package io.kserf.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * The members of one test. After the test all are ended. The test fails if a member has logged a
 * warning or an error that the test does not expect, except that another member is away or answers
 * late. If the test fails, all logs are printed.
 */
final class MixedCluster implements BeforeEachCallback, AfterEachCallback {
  static final String KEY = "JSLwTNLLnJJNo3ZF1kwGxqEj63v+Myd0lLS0X/u80lM=";

  /**
   * What gossip misses arrives by push/pull, which the profile "local" does every 15 s after a
   * first random delay.
   */
  static final Duration SOON = Duration.ofSeconds(45);

  static final Duration SHORTEST_QUERY = Duration.ofSeconds(2);
  private static final Duration LONGEST_QUERY = Duration.ofSeconds(30);

  /** Enough for several queries, the last of them the longest. */
  private static final Duration PATIENCE = Duration.ofMinutes(3);

  private static final Pattern COMPLAINT = Pattern.compile("\\[(WARN|ERR)]");

  private static final Pattern CONFLICT = Pattern.compile("(?i)conflict");

  // What members log about one that is away, and about each other when the machine is busy.
  private static final Pattern AWAY_OR_LATE =
      Pattern.compile(
          "refused|reset|broken pipe|EOF|[Tt]imeout|timed out|deadline"
              + "|Failed fallback TCP ping|over TCP but UDP probes failed"
              + "|Refuting a (suspect|dead) message|reply for non-running query"
              + "|agent: (error joining|Script .* slow)");

  // What an agent sometimes logs about itself: that it left or ended, as requested, that it has
  // closed its own socket, and that a client has disconnected, perhaps before the end of a stream.
  private static final Pattern ABOUT_ITSELF =
      Pattern.compile(
          "agent: Serf shutdown detected, quitting|serf: Shutdown without a Leave"
              + "|use of closed network connection"
              + "|agent\\.ipc: (Failed to stream|failed to decode request header)");

  private static final AtomicInteger CLUSTERS = new AtomicInteger();

  // The first three numbers of the members' addresses: tests run side by side, and so may builds.
  private final String network =
      "127.%d.%d".formatted(100 + ProcessHandle.current().pid() % 100, CLUSTERS.incrementAndGet());
  private final List<Peer> peers = new ArrayList<>();
  private final List<Pattern> expected = new ArrayList<>();
  private String encryptKey = "";
  private String profile = "local";
  private Path folder = Path.of("");

  void encryptWith(String key) {
    encryptKey = key;
  }

  /** The timing of agents that are started from now on. */
  void inProfile(String name) {
    profile = name;
  }

  /** Kserf as a library, in the profile "local". */
  LibraryPeer library(String name) {
    return add(new LibraryPeer(identity(name)));
  }

  /** HashiCorp's agent under its own command line. */
  AgentPeer theirs(String name) {
    return agent(name, Binary.SERF, Binary.SERF);
  }

  AgentPeer agent(String name, Binary agent, Binary cli, String... flags) {
    return add(new AgentPeer(identity(name), agent, cli, folder, flags(folder, name, flags)));
  }

  /** An agent that runs elsewhere, under HashiCorp's command line. */
  AgentPeer agent(String name, HostAddress hostAddress, Binary agent, String... flags) {
    List<String> all = flags(folder, name, flags);
    return add(new AgentPeer(identity(name, hostAddress), agent, Binary.SERF, folder, all));
  }

  /** Starts another agent in the place of one that has ended. */
  AgentPeer successor(AgentPeer former, Binary agent, String... flags) {
    try {
      Path own = Files.createTempDirectory(folder, "successor");
      List<String> all = flags(own, former.name(), flags);
      return add(new AgentPeer(former.identity(), agent, Binary.SERF, own, all));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** An agent as users have it, which keeps no events and answers no queries. */
  AgentPeer plainAgent(String name, Binary agent, String... more) {
    var flags = new ArrayList<>(List.of("-profile=" + profile));
    flags.addAll(List.of(more));
    return add(new AgentPeer(identity(name), agent, Binary.SERF, folder, flags));
  }

  private List<String> flags(Path folder, String name, String... more) {
    var all = new ArrayList<>(AgentPeer.underTest(folder, name));
    all.add("-profile=" + profile);
    all.addAll(List.of(more));
    return all;
  }

  /** A file of this test. */
  Path file(String name) {
    return folder.resolve(name);
  }

  private AgentIdentity identity(String name) {
    return identity(name, nextAddress(List.of()));
  }

  /**
   * The loopback address of the member that is started next.
   *
   * @param commandPrefix put before its program
   */
  HostAddress nextAddress(List<String> commandPrefix) {
    return HostAddress.at(network + "." + (peers.size() + 1), commandPrefix);
  }

  private AgentIdentity identity(String name, HostAddress hostAddress) {
    return new AgentIdentity(name, hostAddress, Map.of("role", "role-of-" + name), encryptKey);
  }

  /** How many members it has had so far. */
  int size() {
    return peers.size();
  }

  private <P extends Peer> P add(P peer) {
    peers.add(peer);
    return peer;
  }

  /** Allows lines of this kind in the members' logs. */
  void expectComplaint(String regex) {
    expected.add(Pattern.compile(regex));
  }

  /** Waits until {@code observer} sees {@code other} in that status, "" if not at all. */
  static void awaitStatus(Peer observer, Peer other, String status) {
    awaitStatuses(observer, List.of(other), status);
  }

  /** Waits until each of them sees each other one alive. */
  static void awaitAllAlive(Peer... members) {
    awaitAllAlive(List.of(members));
  }

  static void awaitAllAlive(List<? extends Peer> members) {
    members.forEach(observer -> awaitStatuses(observer, members, "alive"));
  }

  static void awaitStatuses(Peer observer, List<? extends Peer> others, String status) {
    var wanted = new TreeMap<String, String>();
    others.forEach(other -> wanted.put(other.name(), status));
    await("what %s sees".formatted(observer.name()))
        .atMost(SOON)
        .pollInterval(Duration.ofMillis(100))
        .untilAsserted(
            () -> {
              Map<String, String> seen = observer.statuses();
              var found = new TreeMap<>(wanted);
              found.replaceAll((name, any) -> seen.getOrDefault(name, ""));
              assertThat(found).isEqualTo(wanted);
            });
  }

  /** Waits until the member has logged a line that contains the text. */
  static void awaitLog(Peer peer, String text) {
    await("%s logs %s".formatted(peer.name(), text))
        .atMost(SOON)
        .pollDelay(Duration.ZERO)
        .untilAsserted(() -> assertThat(peer.log()).anyMatch(line -> line.contains(text)));
  }

  /**
   * Asks again until the answers are as expected, and gives them more time in each round: they come
   * from event handlers, which a busy machine may start late.
   *
   * @param ask sends the query with this time for answers
   */
  static <A> void awaitAnswers(Function<Duration, A> ask, Consumer<A> expected) {
    var time = new AtomicReference<>(SHORTEST_QUERY);
    await("answers")
        .atMost(PATIENCE)
        .pollDelay(Duration.ZERO)
        .untilAsserted(() -> expected.accept(ask.apply(time.getAndUpdate(MixedCluster::longer))));
  }

  private static Duration longer(Duration query) {
    Duration twice = query.multipliedBy(2);
    return twice.compareTo(LONGEST_QUERY) < 0 ? twice : LONGEST_QUERY;
  }

  @Override
  public void beforeEach(ExtensionContext context) throws IOException {
    folder = Files.createTempDirectory("kserf-cluster");
  }

  @Override
  public void afterEach(ExtensionContext context) throws IOException {
    try {
      List<String> complaints = complaints();
      peers.forEach(Peer::close);
      if (context.getExecutionException().isPresent() || !complaints.isEmpty()) {
        printLogs();
      }
      if (context.getExecutionException().isEmpty()) {
        assertThat(complaints).as("complaints").isEmpty();
      }
    } finally {
      peers.clear();
      expected.clear();
      encryptKey = "";
      profile = "local";
      delete(folder);
    }
  }

  /** Whether a line of a log is about two members with the same name. */
  static boolean isAboutAConflict(String line) {
    return CONFLICT.matcher(line).find();
  }

  private List<String> complaints() {
    return peers.stream()
        .flatMap(peer -> peer.log().stream().map(line -> peer.name() + ": " + line))
        .filter(line -> COMPLAINT.matcher(line).find())
        .filter(line -> !AWAY_OR_LATE.matcher(line).find() && !ABOUT_ITSELF.matcher(line).find())
        .filter(line -> expected.stream().noneMatch(pattern -> pattern.matcher(line).find()))
        .toList();
  }

  private void printLogs() {
    for (Peer peer : peers) {
      System.err.println("==> log of " + peer.name());
      peer.log().forEach(System.err::println);
    }
  }

  /** Event handlers outlive their agents, and may still create a file. */
  private static void delete(Path folder) {
    await("the end of all that writes into " + folder)
        .pollDelay(Duration.ZERO)
        .ignoreExceptionsInstanceOf(DirectoryNotEmptyException.class)
        .until(
            () -> {
              try (Stream<Path> files = Files.walk(folder)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                  Files.delete(file);
                }
              }
              return true;
            });
  }
}
