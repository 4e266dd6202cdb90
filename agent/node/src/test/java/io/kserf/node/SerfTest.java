package io.kserf.node;

import static io.kserf.node.Members.SOON;
import static io.kserf.node.Members.addressOf;
import static io.kserf.node.Members.awaitStatus;
import static io.kserf.node.Members.join;
import static io.kserf.node.Members.member;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kserf.node.address.HostPort;
import io.kserf.node.address.SocketAddresses;
import io.kserf.serf.ClusterEvent;
import io.kserf.serf.ClusterEvent.Members.Kind;
import io.kserf.serf.MemberStatus;
import io.kserf.serf.QueryParams;
import io.kserf.serf.SerfException;
import io.kserf.serf.SerfMember;
import io.kserf.serf.SerfState;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** What an application does with a member, on real sockets. */
@Execution(ExecutionMode.CONCURRENT)
@Order(1)
class SerfTest {
  @RegisterExtension final Members members = new Members("127.71.5");

  @Test
  void aMemberIsAloneAndAliveUntilItJoins() {
    Serf a = members.start("a", config -> config.tag("role", "web"));

    assertThat(a.members()).containsExactly(a.localMember());
    assertThat(a.localMember().isAlive()).isTrue();
    assertThat(a.localMember().tags()).isEqualTo(Map.of("role", "web"));
    assertThat(a.localMember().address().ip()).hasSize(4);
    assertThat(a.state()).isEqualTo(SerfState.ALIVE);
    assertThat(a.isEncrypted()).isFalse();
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(members.received(a)).containsExactly("member-join a"));
  }

  @Test
  void aMemberWithoutCoordinatesIsAliveForThoseThatHaveThem() {
    Serf a = members.start("a");
    Serf b = members.start("b");
    Serf without = members.start("without", config -> config.coordinates(false));

    join(b, a);
    join(without, a);

    await().atMost(SOON).untilAsserted(() -> assertThat(a.coordinate("b")).isNotNull());
    awaitStatus(a, "without", MemberStatus.ALIVE);
    assertThat(a.coordinate("without")).isNull();
    assertThat(without.coordinate("b")).isNull();
  }

  @Test
  void membersThatJoinSeeEachOtherWithTheirTags() {
    Serf a = members.start("a", config -> config.tag("role", "web"));
    Serf b = members.start("b", config -> config.tag("role", "db"));

    join(b, a);

    awaitStatus(a, "b", MemberStatus.ALIVE);
    awaitStatus(b, "a", MemberStatus.ALIVE);
    assertThat(member(a, "b").tags()).isEqualTo(Map.of("role", "db"));
    assertThat(member(b, "a").tags()).isEqualTo(Map.of("role", "web"));
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(members.received(a)).contains("member-join b"));
  }

  @Test
  void membersOnIpv6SeeEachOther() throws Exception {
    var loopback = InetAddress.getByName("::1");
    Assumptions.assumeTrue(
        NetworkInterface.getByInetAddress(loopback) != null,
        "==> SKIPPED: this host has no IPv6 (give its loopback interface the address ::1)");
    Serf a = members.start("a", config -> config.bind("[::1]:0"));
    Serf b = members.start("b", config -> config.bind("[::1]:0"));

    join(b, a);

    awaitStatus(a, "b", MemberStatus.ALIVE);
    awaitStatus(b, "a", MemberStatus.ALIVE);
    assertThat(a.localMember().address().ip()).isEqualTo(loopback.getAddress());
    assertThat(addressOf(a)).startsWith("[::1]:");
  }

  @Test
  void aChangeOfTagsSpreads() {
    List<Serf> cluster = members.cluster("a", "b");

    cluster.get(0).setTags(Map.of("zone", "x"));

    await()
        .atMost(SOON)
        .untilAsserted(
            () -> assertThat(member(cluster.get(1), "a").tags()).isEqualTo(Map.of("zone", "x")));
    await()
        .atMost(SOON)
        .untilAsserted(
            () -> assertThat(members.received(cluster.get(1))).contains("member-update a"));
  }

  @Test
  void aUserEventReachesEachMemberOnce() {
    List<Serf> cluster = members.cluster("a", "b", "c");

    cluster.get(0).userEvent("deploy", "v2".getBytes(UTF_8), false);

    for (Serf serf : cluster) {
      await()
          .atMost(SOON)
          .untilAsserted(() -> assertThat(members.received(serf)).containsOnlyOnce("user deploy"));
    }
  }

  @Test
  void aQueryIsAnsweredFromAnyThreadWithinItsDeadline() {
    List<Serf> cluster = members.cluster("a", "b");
    cluster
        .get(1)
        .events()
        .subscribe(
            event -> {
              if (event instanceof ClusterEvent.Query query) {
                assertThat(query.isOpen(System.nanoTime())).isTrue();
                query.respond("fine".getBytes(UTF_8));
              }
            });

    var params = QueryParams.DEFAULT.timeout(Duration.ofHours(1));
    Query query = cluster.get(0).query("health", new byte[0], params);

    assertThat(query.await(List.of("b")).texts()).containsEntry("b", "fine");
  }

  @Test
  void aQueryForSomeMembersIsAcknowledgedByThemAndEndsAtItsDeadline() {
    Serf a = members.start("a", config -> config.tag("env", "prod"));
    Serf b = members.start("b", config -> config.tag("env", "preprod"));
    join(b, a);
    awaitStatus(b, "a", MemberStatus.ALIVE);
    var params = QueryParams.DEFAULT.tag("env", "^prod$").nodes(List.of("a", "b")).requestAck(true);

    // The sender would acknowledge it first.
    Query query = b.query("health", new byte[0], params.timeout(Duration.ofHours(1)));
    assertThat(query.awaitAcks(List.of("a")).acks()).containsExactly("a");

    Query brief = b.query("health", new byte[0], params.timeout(Duration.ofMillis(100)));
    assertThat(brief.await().responses()).isEmpty();
  }

  @Test
  void aQueryFailsWhenItsSenderStops() {
    Serf a = members.start("a");
    var params = QueryParams.DEFAULT.requestAck(true).timeout(Duration.ofHours(1));
    Query query = a.query("health", new byte[0], params);
    CompletableFuture<QueryResult> result = query.result();
    assertThat(query.stream().findFirst()).contains(new QueryReply.Ack("a"));

    a.close();

    assertThatThrownBy(result::join)
        .hasRootCauseMessage("the member stopped before the query was complete");
    assertThatThrownBy(query::await).isInstanceOf(SerfException.class);
  }

  @Test
  void anInvalidQueryIsRefused() {
    Serf a = members.start("a");

    assertThatThrownBy(() -> a.query("_serf_x", new byte[0], QueryParams.DEFAULT))
        .hasMessage("Queries cannot contain the '_serf_' prefix");
    assertThatThrownBy(() -> a.query("large", new byte[2000], QueryParams.DEFAULT))
        .hasMessage("query exceeds limit of 1024 bytes");
  }

  @Test
  void aMemberIsFoundByItsName() {
    List<Serf> cluster = members.cluster("a", "b");

    assertThat(cluster.get(0).member("b")).contains(member(cluster.get(0), "b"));
    assertThat(cluster.get(0).member("c")).isEmpty();
  }

  @Test
  void aWatchBeginsWithTheCurrentMembersAndThenReportsEachChange() {
    List<Serf> cluster = members.cluster("a", "b");
    List<MembershipView> views = new CopyOnWriteArrayList<>();

    CompletableFuture<Void> watch = cluster.get(0).watchMembers().subscribe(views::add);
    await().atMost(SOON).untilAsserted(() -> assertThat(views).hasSize(1));
    assertThat(views.getFirst().members()).isEqualTo(cluster.get(0).members());
    assertThat(views.getFirst().changes()).isEmpty();

    cluster.get(1).leave();
    await()
        .atMost(SOON)
        .untilAsserted(
            () -> assertThat(views.getLast().members()).isEqualTo(cluster.get(0).members()));
    await()
        .atMost(SOON)
        .untilAsserted(
            () ->
                assertThat(views.getLast().changes())
                    .containsExactly(
                        new MembershipView.Change(Kind.LEAVE, member(cluster.get(0), "b"))));
    assertThat(views.getLast().alive()).containsExactly(cluster.get(0).localMember());

    cluster.get(0).close();
    assertThat(watch).succeedsWithin(SOON);
  }

  @Test
  void awaitStopReturnsAfterTheClose() {
    Serf a = members.start("a");
    var end = CompletableFuture.runAsync(a::awaitStop, Thread::startVirtualThread);

    a.close();

    assertThat(end).succeedsWithin(SOON);
    a.awaitStop();
  }

  @Test
  void aLeaveIsSeenAsALeave() {
    List<Serf> cluster = members.cluster("a", "b");

    cluster.get(0).leave();

    assertThat(cluster.get(0).state()).isEqualTo(SerfState.LEFT);
    awaitStatus(cluster.get(1), "a", MemberStatus.LEFT);
  }

  @Test
  void aCrashIsSeenAsAFailureAndTheReturnAsAJoin() {
    List<Serf> cluster = members.cluster(Members::detectingCrashes, "a", "b", "c");
    String address = addressOf(cluster.get(2));

    cluster.get(2).close();
    awaitStatus(cluster.get(0), "c", MemberStatus.FAILED);
    awaitStatus(cluster.get(1), "c", MemberStatus.FAILED);

    Serf again = members.start("c", config -> config.bind(address));
    join(again, cluster.get(0));
    awaitStatus(cluster.get(0), "c", MemberStatus.ALIVE);
    awaitStatus(cluster.get(1), "c", MemberStatus.ALIVE);
  }

  @Test
  void aForcedLeaveTurnsAFailureIntoALeave() {
    List<Serf> cluster = members.cluster(Members::detectingCrashes, "a", "b", "c");
    cluster.get(2).close();
    awaitStatus(cluster.get(0), "c", MemberStatus.FAILED);

    cluster.get(0).forceLeave("c", false);

    awaitStatus(cluster.get(1), "c", MemberStatus.LEFT);
  }

  @Test
  void theSecondMemberWithANameLosesTheVoteAndStops() {
    List<Serf> cluster = members.cluster("a", "b", "c");
    Serf duplicate = members.start("a");

    duplicate.join(List.of(addressOf(cluster.get(1))));

    assertThatThrownBy(duplicate::awaitStop)
        .isInstanceOf(SerfException.class)
        .hasMessageStartingWith("minority in name conflict resolution");
    assertThat(duplicate.stopped()).isCompletedExceptionally();
    assertThat(duplicate.state()).isEqualTo(SerfState.SHUTDOWN);
    assertThat(cluster.get(0).state()).isEqualTo(SerfState.ALIVE);
  }

  @Test
  void anInterruptedThreadCanStillClose() {
    Serf a = members.start("a");
    var bound = (InetSocketAddress) SocketAddresses.toSocket(a.localMember().address());
    Thread.currentThread().interrupt();

    assertThatThrownBy(a::awaitStop).hasMessageStartingWith("interrupted");
    a.close();

    assertThat(Thread.interrupted()).isTrue();
    assertThat(a.stopped()).isCompleted();
    Members.awaitFree(new HostPort(bound.getHostString(), bound.getPort()));
  }

  @Test
  void theListOfMembersIsTheSameObjectUntilAMemberChanges() {
    Serf a = members.cluster("a", "b").getFirst();
    // Gossip about the join may still be propagating.
    await().atMost(SOON).pollDelay(Duration.ZERO).until(() -> a.members() == a.members());

    a.setTags(Map.of("zone", "x"));

    assertThat(a.members()).extracting(SerfMember::name).containsExactly("a", "b");
    assertThat(a.members().getFirst().tags()).isEqualTo(Map.of("zone", "x"));
  }

  @Test
  void aClosedMemberRefusesCalls() {
    Serf a = members.start("a");
    assertThat(a.members()).hasSize(1);

    a.close();
    a.close();

    assertThat(a.stopped()).isCompleted();
    assertThat(a.state()).isEqualTo(SerfState.SHUTDOWN);
    assertThatThrownBy(a::members)
        .isInstanceOf(SerfException.class)
        .hasMessage("this member is closed");
    assertThatThrownBy(() -> a.join(List.of("127.0.0.1"))).hasMessage("this member is closed");
  }

  @Test
  void aMemberThatLeftDoesNotJoinAgain() {
    Serf a = members.start("a");
    a.leave();

    assertThatThrownBy(() -> a.join(List.of("127.71.5.99")))
        .hasMessage("Serf can't Join after Leave or Shutdown");
  }
}
