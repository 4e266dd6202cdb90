package io.kserf.serf.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import io.kserf.serf.MemoryStore;
import io.kserf.serf.SerfOutcome;
import io.kserf.serf.SerfTestCluster;
import io.kserf.serf.SerfTestCluster.Node;
import io.kserf.serf.TestSettings;
import io.kserf.swim.Address;
import io.kserf.swim.membership.JoinTarget;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests how members find each other again through seeds, and how often they retry. */
class SeedsInAClusterTest {
  private static final Duration TEN_MINUTES = Duration.ofMinutes(10);
  private static final Address NOT_A_MEMBER = Address.ipv4(10, 0, 9, 9, 7946);

  private final SerfTestCluster cluster = new SerfTestCluster();
  private int lookUps;

  static TestSettings shortMemory(TestSettings settings) {
    return settings.reconnectTimeout(Duration.ofMinutes(3)).tombstoneTimeout(Duration.ofMinutes(3));
  }

  private void seed(Node node, Address... addresses) {
    List<JoinTarget> seeds =
        Arrays.stream(addresses).map(address -> new JoinTarget("", address)).toList();
    node.serf.setSeeds(
        found -> {
          lookUps++;
          found.accept(seeds);
        },
        true);
  }

  private static long connects(Node node) {
    return node.seen.counters.getOrDefault("memberlist.tcp.connect", 0L);
  }

  static List<String> tries(Node node) {
    return node.seen.log.stream()
        .filter(line -> line.contains("attempting to rejoin through"))
        .toList();
  }

  /** Waits until all members that were cut off have failed and were reaped. */
  private void waitUntilReaped() {
    cluster.advance(Duration.ofMinutes(5));
  }

  @Test
  void aMemberThatIsAloneFindsASeedThatComesLater() {
    Node a = cluster.start("a");
    seed(a, Address.ipv4(10, 0, 0, 2, 7946));
    cluster.advance(Duration.ofHours(1));
    assertThat(a.view()).containsOnlyKeys("a");

    Node late = cluster.start("late");
    cluster.advance(Duration.ofMinutes(1));

    assertThat(a.view()).contains(entry("late", "alive"));
    assertThat(late.view()).contains(entry("a", "alive"));
    assertThat(a.seen.log).contains("[INFO] serf: rejoined through 10.0.0.2:7946: 1 more alive");
  }

  @Test
  void theFirstSeedThatAnswersIsFoundAtOnceHoweverManyAreDown() {
    Node seed = cluster.start("seed");
    Node a = cluster.start("a");
    seed(a, Address.ipv4(10, 0, 8, 1, 7946), Address.ipv4(10, 0, 8, 2, 7946), seed.address);
    cluster.advance(Duration.ofSeconds(1));

    assertThat(a.view()).contains(entry("seed", "alive"));
  }

  @Test
  void twoClustersThatASeedConnectsBecomeOne() {
    List<Node> one = cluster.startJoined("a", "b");
    List<Node> other = cluster.startJoined("c", "d");

    seed(one.getFirst(), one.getLast().address, other.getLast().address);
    cluster.advance(Duration.ofMinutes(2));

    assertThat(one.getLast().view()).containsOnlyKeys("a", "b", "c", "d");
    assertThat(other.getFirst().view()).containsOnlyKeys("a", "b", "c", "d");
  }

  @Test
  void membersThatHaveReapedEachOtherComeTogether() {
    List<Node> nodes = cluster.startJoined(SeedsInAClusterTest::shortMemory, "a", "b");
    nodes.getLast().cutOff();
    waitUntilReaped();
    assertThat(nodes.getFirst().view()).containsOnlyKeys("a");
    cluster.advance(Duration.ofDays(2));

    nodes.getLast().reconnect();
    cluster.advance(Duration.ofMinutes(1));

    assertThat(nodes.getFirst().view()).containsEntry("b", "alive");
    assertThat(nodes.getLast().view()).containsEntry("a", "alive");
  }

  @Test
  void aMemberThatSeesAllItsSeedsAliveOnlyLooksTheirNamesUpNowAndThen() {
    List<Node> nodes = cluster.startJoined(TestSettings::silent, "a", "b", "c");
    Node a = nodes.getFirst();
    seed(a, nodes.get(1).address, nodes.get(2).address);
    cluster.advance(Duration.ofMinutes(1));
    lookUps = 0;
    long connected = connects(a);

    cluster.advance(Duration.ofHours(24));

    assertThat(connects(a)).isEqualTo(connected);
    // There is one attempt every 5 to 10 minutes.
    assertThat(lookUps).isBetween(144, 290);
    assertThat(tries(a)).isEmpty();
  }

  @Test
  void aMembersOwnAddressIsNotMissing() {
    Node a = cluster.start("a", TestSettings::silent);
    byte[] mapped = {0, 0, 0, 0, 0, 0, 0, 0, 0, 0, -1, -1, 10, 0, 0, 1};
    seed(a, a.address, Address.of(mapped, 7946));

    cluster.advance(Duration.ofHours(1));

    assertThat(connects(a)).isZero();
  }

  @Test
  void attemptsBecomeRareButNeverStop() {
    Node a = cluster.startJoined(TestSettings::silent, "a", "b").getFirst();
    seed(a, NOT_A_MEMBER);
    long before = connects(a);
    cluster.advance(Duration.ofMinutes(5));
    assertThat(connects(a) - before).isBetween(3L, 5L);
    // The search for a seed never ends, unlike the search for a reaped member.
    cluster.advance(ReapedMembers.SEARCH_TIME.plusDays(1));
    long later = connects(a);

    cluster.advance(Duration.ofHours(10));

    // There is one attempt every 5 to 10 minutes.
    assertThat(connects(a) - later).isBetween(60L, 120L);
    assertThat(tries(a).getFirst()).startsWith("[INFO]");
    assertThat(tries(a).subList(1, tries(a).size())).allMatch(line -> line.startsWith("[DEBUG]"));
  }

  @Test
  void aMemberThatIsAloneTriesEveryMinute() {
    Node a = cluster.start("a", TestSettings::silent);
    seed(a, NOT_A_MEMBER);
    cluster.advance(Duration.ofDays(2));
    long before = connects(a);

    cluster.advance(Duration.ofHours(1));

    assertThat(connects(a) - before).isBetween(60L, 120L);
  }

  @Test
  void aMemberThatIsAloneTriesOnlySomeOfManyAddressesAtATime() {
    Node a = cluster.start("a", TestSettings::silent);
    var many = new ArrayList<Address>();
    for (int i = 1; i <= 200; i++) {
      many.add(Address.ipv4(10, 0, 7, i, 7946));
    }

    seed(a, many.toArray(Address[]::new));
    cluster.advance(Duration.ofMillis(500));

    assertThat(connects(a)).isEqualTo(16);
  }

  /** The member that responds has a different address, as it would behind a load balancer. */
  @Test
  void anAddressThatIsNoMembersCostsAPushPullInTenMinutes() {
    List<Node> nodes = cluster.startJoined(TestSettings::silent, "a", "b");
    cluster.connect(NOT_A_MEMBER, nodes.getLast());
    Node a = nodes.getFirst();
    seed(a, NOT_A_MEMBER);
    cluster.advance(Duration.ofHours(1));
    long before = connects(a);

    cluster.advance(Duration.ofHours(10));

    assertThat(connects(a) - before).isBetween(60L, 120L);
    assertThat(a.seen.log).noneMatch(line -> line.contains("rejoined through"));
  }

  @Test
  void aSeedThatAllMissIsTriedByTenOfThemAtATime() {
    String[] names = new String[80];
    Arrays.setAll(names, i -> "m" + i);
    List<Node> nodes = cluster.startJoined(TestSettings::silent, names);
    nodes.forEach(node -> node.join(nodes.getFirst()));
    nodes.forEach(node -> seed(node, NOT_A_MEMBER));
    cluster.advance(Duration.ofHours(1));
    long before = nodes.stream().mapToLong(SeedsInAClusterTest::connects).sum();

    cluster.advance(Duration.ofHours(3));

    // Ten members make each of about 24 attempts.
    long tried = nodes.stream().mapToLong(SeedsInAClusterTest::connects).sum() - before;
    assertThat(tried).isBetween(180L, 300L);
  }

  @Test
  void theAddressesOfSeedsAreLookedUpAgain() {
    Node a = cluster.start("a");
    var addresses = new ArrayList<JoinTarget>(List.of(new JoinTarget("", NOT_A_MEMBER)));
    a.serf.setSeeds(found -> found.accept(addresses), true);
    cluster.advance(Duration.ofHours(1));
    Node moved = cluster.start("moved");

    addresses.set(0, new JoinTarget("", moved.address));
    cluster.advance(Duration.ofMinutes(1));

    assertThat(a.view()).contains(entry("moved", "alive"));
  }

  /** When members start together, DNS initially returns only its own address to each of them. */
  @Test
  void membersWhoseSeedsWereAtFirstOnlyThemselvesFindEachOther() {
    var name = new ArrayList<JoinTarget>();
    List<Node> nodes = List.of(cluster.start("a"), cluster.start("b"), cluster.start("c"));
    for (Node node : nodes) {
      node.serf.join(node.targets(node), true, new SerfOutcome<>());
      node.serf.setSeeds(found -> found.accept(name.isEmpty() ? node.targets(node) : name), true);
    }
    cluster.advance(Duration.ofSeconds(5));
    assertThat(nodes.getFirst().view()).containsOnlyKeys("a");

    name.addAll(nodes.getFirst().targets(nodes.toArray(Node[]::new)));
    cluster.advance(Duration.ofSeconds(10));

    assertThat(nodes.getFirst().view()).containsOnlyKeys("a", "b", "c");
    assertThat(nodes.getLast().view()).containsOnlyKeys("a", "b", "c");
  }

  @Test
  void twoClustersBecomeOneWhenTheSeedNameResolvesToBoth() {
    List<Node> one = cluster.startJoined("a", "b");
    List<Node> other = cluster.startJoined("c", "d");
    Node a = one.getFirst();
    var name = new ArrayList<JoinTarget>(a.targets(a, one.getLast()));
    a.serf.setSeeds(found -> found.accept(name), true);
    cluster.advance(Duration.ofHours(1));
    assertThat(a.view()).containsOnlyKeys("a", "b");

    name.addAll(a.targets(other.toArray(Node[]::new)));
    cluster.advance(TEN_MINUTES.plusMinutes(1));

    assertThat(a.view()).containsOnlyKeys("a", "b", "c", "d");
  }

  @Test
  void addressesThatDoNotAnswerDoNotDelayTheOneThatDoes() {
    Node seed = cluster.start("seed");
    Node a = cluster.start("a");
    Address[] silent =
        IntStream.range(0, 15)
            .mapToObj(i -> Address.ipv4(10, 0, 8, i, 7946))
            .toArray(Address[]::new);
    a.ignoredBy(silent);
    Address[] all = Arrays.copyOf(silent, 16);
    all[15] = seed.address;

    seed(a, all);
    cluster.advance(Duration.ofSeconds(5));

    assertThat(a.view()).contains(entry("seed", "alive"));
  }

  @Test
  void theLastAddressesAreUsedWhileLookupsFindNone() {
    Node a = cluster.start("a");
    Address seed = Address.ipv4(10, 0, 0, 2, 7946);
    var known = new ArrayList<JoinTarget>(List.of(new JoinTarget("", seed)));
    a.serf.setSeeds(found -> found.accept(known), true);
    cluster.advance(Duration.ofMinutes(1));
    known.clear();
    cluster.advance(Duration.ofHours(1));

    cluster.startAt(seed, "seed", settings -> settings);
    cluster.advance(Duration.ofMinutes(1));

    assertThat(a.view()).contains(entry("seed", "alive"));
  }

  @Test
  void aLateLookUpOfFormerSeedsIsIgnored() {
    Node a = cluster.start("a", TestSettings::silent);
    var late = new ArrayList<Runnable>();
    a.serf.setSeeds(
        found -> late.add(() -> found.accept(List.of(new JoinTarget("", NOT_A_MEMBER)))), true);
    cluster.advance(Duration.ofSeconds(1));

    Node seed = cluster.start("seed", TestSettings::silent);
    seed(a, seed.address);
    late.forEach(Runnable::run);
    cluster.advance(Duration.ofMinutes(1));

    assertThat(a.view()).contains(entry("seed", "alive"));
    assertThat(tries(a)).noneMatch(line -> line.contains(NOT_A_MEMBER.toString()));
  }

  @Test
  void newSeedsAreTriedSoonAfterAnAttemptAtFormerOnes() {
    Node a = cluster.startJoined(TestSettings::silent, "a", "b").getFirst();
    Node seed = cluster.start("seed", TestSettings::silent);
    a.ignoredBy(NOT_A_MEMBER);
    seed(a, NOT_A_MEMBER);
    cluster.advance(Duration.ofHours(1));
    for (long before = connects(a); connects(a) == before; ) {
      cluster.advance(Duration.ofSeconds(1));
    }

    seed(a, seed.address);
    cluster.advance(Duration.ofMinutes(1));

    assertThat(a.view()).contains(entry("seed", "alive"));
  }

  @Test
  void anotherMemberAtTheAddressOfALostOneIsContactedOnce() {
    List<Node> nodes = cluster.startJoined(SeedsInAClusterTest::shortMemory, "a", "lost");
    Node a = nodes.getFirst();
    nodes.getLast().crash();
    waitUntilReaped();

    cluster.startAt(nodes.getLast().address, "heir", SeedsInAClusterTest::shortMemory);
    cluster.advance(TEN_MINUTES);

    assertThat(a.view()).containsOnlyKeys("a", "heir");
    a.seen.log.clear();
    cluster.advance(Duration.ofHours(2));
    assertThat(tries(a)).isEmpty();
  }

  @Test
  void withoutRejoinForeverNoLostMemberIsTried() {
    List<Node> nodes =
        cluster.startJoined(s -> shortMemory(s).withoutRejoinForever(), "a", "b", "lost");
    Node a = nodes.getFirst();
    seed(a, NOT_A_MEMBER);
    nodes.getLast().cutOff();
    waitUntilReaped();
    cluster.advance(Duration.ofHours(1));

    nodes.getLast().reconnect();
    cluster.advance(Duration.ofHours(2));

    assertThat(a.view()).containsOnlyKeys("a", "b");
    assertThat(tries(a)).isEmpty();
    assertThat(lookUps).isZero();
  }

  @Test
  void withoutRejoiningForeverSeedsAreLookedForUntilAnotherMemberIsKnown() {
    Node a = cluster.start("a", TestSettings::withoutRejoinForever);
    seed(a, Address.ipv4(10, 0, 0, 2, 7946), NOT_A_MEMBER);
    cluster.advance(Duration.ofHours(1));

    cluster.start("late");
    cluster.advance(Duration.ofMinutes(2));
    assertThat(a.view()).contains(entry("late", "alive"));
    lookUps = 0;
    cluster.advance(Duration.ofHours(2));

    assertThat(lookUps).isZero();
  }

  /** This happens when all pods restart and get new addresses. */
  @Test
  void membersOfTheSnapshotDoNotEndTheSearchForSeeds() {
    var store = new MemoryStore();
    store.append("alive: b 10.0.8.1:7946\n".getBytes(StandardCharsets.UTF_8));
    Node a =
        cluster.start(
            "a", settings -> settings.withoutRejoinForever().snapshot(store.reopen(false)));
    cluster.advance(Duration.ofMinutes(2));
    seed(a, Address.ipv4(10, 0, 0, 2, 7946));

    cluster.start("b");
    cluster.advance(Duration.ofMinutes(2));

    assertThat(a.view()).contains(entry("b", "alive"));
  }

  @Test
  void aMemberThatHasLeftTriesNoSeeds() {
    Node a = cluster.start("a", TestSettings::silent);
    seed(a, NOT_A_MEMBER);
    cluster.advance(Duration.ofMinutes(5));
    a.serf.leave(new SerfOutcome<>());
    cluster.advance(Duration.ofMinutes(1));
    long before = connects(a);

    cluster.advance(Duration.ofHours(2));

    assertThat(connects(a)).isEqualTo(before);
  }

  @Test
  void theFirstContactIsAJoin() {
    Node seed = cluster.start("seed");
    seed.serf.userEvent("old", new byte[0], false);
    cluster.advance(Duration.ofSeconds(5));

    Node a = cluster.start("a");
    seed(a, seed.address);
    cluster.advance(Duration.ofSeconds(5));
    seed.serf.userEvent("new", new byte[0], false);
    cluster.advance(Duration.ofSeconds(5));

    assertThat(a.seen.userEvents()).containsExactly("new@2=");
    assertThat(seed.seen.log).anyMatch(line -> line.contains("messageJoinType: a"));
  }

  @Test
  void aMemberThatComesBackGetsTheEventsThatItMissed() {
    List<Node> nodes = cluster.startJoined(SeedsInAClusterTest::shortMemory, "a", "b");
    Node b = nodes.getLast();
    b.cutOff();
    waitUntilReaped();
    nodes.getFirst().serf.userEvent("meanwhile", new byte[0], false);
    cluster.advance(Duration.ofMinutes(1));

    b.reconnect();
    cluster.advance(Duration.ofMinutes(2));

    assertThat(b.seen.userEvents()).containsExactly("meanwhile@1=");
  }

  @Test
  void aReconnectIntervalOfZeroTurnsTheSearchOff() {
    UnaryOperator<TestSettings> never = s -> s.silent().reconnectInterval(Duration.ZERO);
    Node a = cluster.start("a", never);
    seed(a, NOT_A_MEMBER);

    cluster.advance(Duration.ofHours(1));

    assertThat(connects(a)).isZero();
  }
}
