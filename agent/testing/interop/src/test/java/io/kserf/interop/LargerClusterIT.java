package io.kserf.interop;

import static io.kserf.interop.MixedCluster.SOON;
import static io.kserf.interop.MixedCluster.awaitAllAlive;
import static io.kserf.interop.MixedCluster.awaitAnswers;
import static io.kserf.interop.MixedCluster.awaitLog;
import static io.kserf.interop.MixedCluster.awaitStatuses;
import static java.util.stream.Collectors.toSet;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Three of HashiCorp's agents and three of ours in one cluster: changes of tags and keys, events,
 * queries, failures, restarts, name conflicts and leaves.
 */
@Order(2)
class LargerClusterIT {
  private static final String FRESH_KEY = "JArCsXZ1gOvT5M0WCMBVug==";

  @RegisterExtension final MixedCluster cluster = new MixedCluster();

  private AgentPeer theirs1;
  private AgentPeer theirs2;
  private AgentPeer theirs3;
  private AgentPeer ours1;
  private AgentPeer ours2;
  private AgentPeer ours3;
  private List<AgentPeer> all;

  @BeforeEach
  void startAClusterOfSix() {
    cluster.encryptWith(MixedCluster.KEY);
    cluster.inProfile("lan");
    theirs1 = agent("theirs-1", firstSerf());
    theirs2 = agent("theirs-2", Binary.SERF);
    theirs3 = agent("theirs-3", Binary.SERF);
    ours1 = agent("ours-1", Binary.KSERF);
    ours2 = agent("ours-2", Binary.KSERF);
    ours3 = agent("ours-3", Binary.KSERF);
    all = List.of(theirs1, theirs2, theirs3, ours1, ours2, ours3);

    // Members join in a chain, so that most learn of each other through the other kind.
    ours1.join(theirs1);
    theirs2.join(ours1);
    ours2.join(theirs2);
    theirs3.join(ours2);
    ours3.join(theirs3);
    awaitAllAlive(all);
  }

  /** The version of the first of HashiCorp's agents. */
  Binary firstSerf() {
    return Binary.SERF;
  }

  private AgentPeer agent(String name, Binary kind) {
    return cluster.agent(name, kind, Binary.SERF, "-snapshot=" + snapshot(name));
  }

  private Path snapshot(String name) {
    return cluster.file(name + ".snapshot");
  }

  @Test
  void tagsEventsAndQueriesReachAllMembersAndKeysAreExchanged() {
    allMembersSeeChangedTags();
    allMembersGetUserEvents();
    queriesReachTheMembersThatMatch();
    keysAreExchanged();
    allMembersGetUserEvents();
  }

  private void allMembersSeeChangedTags() {
    ours2.setTag("zone", "a");
    theirs2.setTag("zone", "a");
    for (AgentPeer observer : all) {
      for (AgentPeer member : List.of(ours2, theirs2)) {
        await("the tags of %s at %s".formatted(member.name(), observer.name()))
            .atMost(SOON)
            .untilAsserted(
                () ->
                    assertThat(observer.sees(member).orElseThrow().tags())
                        .containsEntry("zone", "a")
                        .containsEntry("role", "role-of-" + member.name()));
      }
    }
  }

  private void allMembersGetUserEvents() {
    int before = theirs1.userEvents().size();
    theirs3.userEvent("deploy", "from them");
    ours3.userEvent("deploy", "from us");
    for (AgentPeer peer : all) {
      await("two more events at " + peer.name())
          .atMost(SOON)
          .untilAsserted(
              () ->
                  assertThat(peer.userEvents().stream().skip(before))
                      .containsExactlyInAnyOrder("deploy from us", "deploy from them"));
    }
  }

  private void queriesReachTheMembersThatMatch() {
    for (AgentPeer asking : List.of(theirs1, ours1)) {
      awaitAnswers(asking::ask, answers -> assertThat(answers).containsOnlyKeys(names(all)));
      awaitAnswersOf(List.of("ours-3", "theirs-3"), asking, "-node=ours-3", "-node=theirs-3");
      awaitAnswersOf(List.of("ours-2", "theirs-2"), asking, "-tag=zone=^a$");
      awaitAnswersOf(List.of("ours-2"), asking, "-node=ours-2", "-tag=role=.*ours.*");
    }
  }

  private static void awaitAnswersOf(List<String> members, AgentPeer asking, String... filters) {
    awaitAnswers(
        time -> asking.askMatching(time, filters),
        answers -> assertThat(answers).containsOnlyKeys(members));
  }

  /**
   * Consecutive steps go through different kinds of agent. A command also succeeds without a member
   * that is briefly considered failed, so each step checks that it has reached all six.
   */
  private void keysAreExchanged() {
    untilGossipReachedAll(
        () -> {
          theirs2.run("keys", "-install", FRESH_KEY);
          assertThat(ours1.run("keys", "-list").lines())
              .contains(MixedCluster.KEY + "  [6/6]", FRESH_KEY + " ".repeat(22) + "[6/6]");
        });
    untilGossipReachedAll(
        () -> {
          ours2.run("keys", "-use", FRESH_KEY);
          for (AgentPeer peer : all) {
            assertThat(peer.log()).anyMatch(line -> line.contains("Received use-key query"));
          }
        });
    cluster.expectMessagesWithARemovedKey();
    untilGossipReachedAll(
        () -> {
          theirs3.run("keys", "-remove", MixedCluster.KEY);
          for (AgentPeer peer : List.of(theirs1, ours3)) {
            assertThat(peer.run("keys", "-list")).endsWith("...\n\n" + FRESH_KEY + "  [6/6]\n");
          }
        });
  }

  /**
   * Repeats the command, as a user would, when its message did not reach all members. With Serf's
   * settings each member sends it to four of the five others, so one message in a few hundred
   * misses a member. Push/pull repairs neither a query nor a prune.
   */
  private static void untilGossipReachedAll(ThrowingRunnable question) {
    await().atMost(SOON).untilAsserted(question);
  }

  @Test
  void membersFailComeBackLeaveAndAreRemoved() {
    // Restarted members log this about their previous runs.
    cluster.expectComplaint("Refuting an alive message");
    killedAndStoppedMembersComeBack();
    nameConflictsAreResolved();
    membersThatLeaveAreLeftAndPrunedMembersAreForgotten();
  }

  private void killedAndStoppedMembersComeBack() {
    // Kserf writes its snapshot in the background.
    await("a seed in the snapshot of ours-3")
        .until(
            () ->
                BackgroundProcess.lines(snapshot("ours-3"))
                    .contains("alive: theirs-1 " + theirs1.address()));
    ours3.kill();
    theirs2.kill();
    theirs3.signal("TERM");
    awaitStatusAtOthers("failed", ours3, theirs2, theirs3);

    // When HashiCorp's agent is killed, it loses any unwritten part of its snapshot, which may be
    // all of it.
    cluster.expectComplaint("theirs-2: .*Failed to re-join any previously known node");
    ours3.restart();
    theirs2.restart();
    theirs2.join(ours1);
    theirs3.restart();
    awaitAllAlive(all);
    awaitLog(ours3, "serf: Re-joined to previously known node");
    awaitLog(theirs3, "serf: Re-joined to previously known node");
  }

  private void nameConflictsAreResolved() {
    cluster.expectComplaint("(?i)conflict");
    // Only members that do not leave later get a twin, because a twin's join may have a higher
    // Lamport time than they have seen.
    AgentPeer ourTwin = cluster.agent("theirs-1", Binary.KSERF, Binary.SERF);
    AgentPeer theirTwin = cluster.agent("ours-1", Binary.SERF, Binary.SERF);

    joinAsTwin(ourTwin, theirs2);
    joinAsTwin(theirTwin, ours2);

    assertThat(ourTwin.awaitEnd()).isZero();
    assertThat(theirTwin.awaitEnd()).isZero();
    awaitAllAlive(all);
    for (AgentPeer observer : all) {
      for (AgentPeer original : List.of(ours1, theirs1)) {
        await("the address of %s at %s".formatted(original.name(), observer.name()))
            .pollDelay(Duration.ZERO)
            .untilAsserted(
                () ->
                    assertThat(observer.sees(original).orElseThrow().address())
                        .isEqualTo(original.address()));
      }
    }
  }

  /** On a busy machine, the twin may lose the vote and exit before it answers the command. */
  private static void joinAsTwin(AgentPeer twin, AgentPeer seed) {
    await("a join through " + seed.name())
        .until(() -> twin.tryRun("join", seed.address()).exitCode() == 0 || !twin.isRunning());
  }

  private void membersThatLeaveAreLeftAndPrunedMembersAreForgotten() {
    ours3.kill();
    ours2.leave();
    theirs2.leave();
    awaitStatusAtOthers("left", ours2, theirs2);
    awaitStatusAtOthers("failed", ours3);

    prune(theirs1, ours3);
    prune(ours1, theirs2);
  }

  private void prune(AgentPeer asking, AgentPeer member) {
    untilGossipReachedAll(
        () -> {
          asking.run("force-leave", "-prune", member.name());
          for (AgentPeer observer : List.of(theirs1, theirs3, ours1)) {
            assertThat(observer.sees(member)).as("at %s", observer.name()).isEmpty();
          }
        });
  }

  private void awaitStatusAtOthers(String status, AgentPeer... members) {
    for (AgentPeer observer : all) {
      if (observer.isRunning()) {
        awaitStatuses(observer, List.of(members), status);
      }
    }
  }

  private static Set<String> names(List<AgentPeer> peers) {
    return peers.stream().map(Peer::name).collect(toSet());
  }
}
