package io.kserf.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.binaries.Patience;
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
 * The members of one test, which are all stopped afterwards. The test fails if a member logs an
 * unexpected warning or error that shows a fault; see {@link LogLines}. If the test fails, all logs
 * are printed.
 */
final class MixedCluster implements BeforeEachCallback, AfterEachCallback {
  static final String KEY = "JSLwTNLLnJJNo3ZF1kwGxqEj63v+Myd0lLS0X/u80lM=";

  /**
   * Long enough for the periodic repairs: push/pull delivers what gossip has missed, at first after
   * up to 60 s in the "lan" profile. Agents reconnect every 30 s, and poll by mDNS every 60 s.
   */
  static final Duration SOON = Patience.DEADLINE;

  static final Duration SHORTEST_QUERY = Duration.ofSeconds(2);
  private static final Duration LONGEST_QUERY = Duration.ofSeconds(30);

  /** Long enough for several queries with increasing timeouts. */
  private static final Duration PATIENCE = Duration.ofMinutes(3);

  private static final Pattern CONFLICT = Pattern.compile("(?i)conflict");

  private static final AtomicInteger CLUSTERS = new AtomicInteger();

  // The first three octets of the members' addresses, which keep parallel tests and builds apart.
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

  /** Sets the timing profile for agents that start from now on. */
  void inProfile(String name) {
    profile = name;
  }

  /** Kserf as a library, in the profile "local". */
  LibraryPeer library(String name) {
    return add(new LibraryPeer(identity(name)));
  }

  /** HashiCorp's agent, controlled by its own command line. */
  AgentPeer theirs(String name) {
    return agent(name, Binary.SERF, Binary.SERF);
  }

  AgentPeer agent(String name, Binary agent, Binary cli, String... flags) {
    return add(new AgentPeer(identity(name), agent, cli, folder, flags(folder, name, flags)));
  }

  /** An agent on another host, controlled by HashiCorp's command line. */
  AgentPeer agent(String name, HostAddress hostAddress, Binary agent, String... flags) {
    List<String> all = flags(folder, name, flags);
    return add(new AgentPeer(identity(name, hostAddress), agent, Binary.SERF, folder, all));
  }

  /** Starts an agent that replaces a stopped agent. */
  AgentPeer successor(AgentPeer former, Binary agent, String... flags) {
    try {
      Path own = Files.createTempDirectory(folder, "successor");
      List<String> all = flags(own, former.name(), flags);
      return add(new AgentPeer(former.identity(), agent, Binary.SERF, own, all));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** An agent without test handlers, which records no events and answers no queries. */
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

  /** A file in this test's directory. */
  Path file(String name) {
    return folder.resolve(name);
  }

  private AgentIdentity identity(String name) {
    return identity(name, nextAddress(List.of()));
  }

  /**
   * The loopback address for the next member.
   *
   * @param commandPrefix precedes the member's command
   */
  HostAddress nextAddress(List<String> commandPrefix) {
    return HostAddress.at(network + "." + (peers.size() + 1), commandPrefix);
  }

  private AgentIdentity identity(String name, HostAddress hostAddress) {
    return new AgentIdentity(name, hostAddress, Map.of("role", "role-of-" + name), encryptKey);
  }

  /** The number of members started so far. */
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

  /** On a busy machine, a message may still be in flight when its key is removed. */
  void expectMessagesWithARemovedKey() {
    expectComplaint("installed keys could decrypt the message");
  }

  /** Waits until {@code observer} sees {@code other} in that status, "" if not at all. */
  static void awaitStatus(Peer observer, Peer other, String status) {
    awaitStatuses(observer, List.of(other), status);
  }

  /** Waits until all these members see each other as alive. */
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
   * Repeats a query with increasing timeouts until the responses are as expected. The responses
   * come from event handlers, which may start late on a busy machine.
   *
   * @param ask sends the query with this timeout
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
        .filter(LogLines::showsAFault)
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
