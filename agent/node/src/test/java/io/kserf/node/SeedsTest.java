package io.kserf.node;

import static io.kserf.node.Members.PORT;
import static io.kserf.node.Members.addressOf;
import static io.kserf.node.Members.awaitStatus;
import static io.kserf.node.Members.join;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kserf.node.address.DnsSeedResolver;
import io.kserf.node.loop.EngineEventLoop;
import io.kserf.serf.MemberStatus;
import io.kserf.serf.SerfException;
import io.kserf.swim.Log;
import io.kserf.swim.membership.JoinTarget;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests on real sockets that a member contacts its seeds in the background. */
class SeedsTest {
  private static final Duration OFTEN = Duration.ofMillis(200);

  @RegisterExtension final Members members = new Members("127.71.9");

  @Test
  void aMemberFindsASeedThatIsStartedLater() {
    Serf early =
        members.start(
            "early",
            config -> config.reconnectInterval(OFTEN).seeds(List.of("127.71.9.2:" + PORT)));

    Serf seed = members.start("seed", config -> config.bind("127.71.9.2:" + PORT));

    awaitStatus(early, "seed", MemberStatus.ALIVE);
    awaitStatus(seed, "early", MemberStatus.ALIVE);
  }

  @Test
  void aSeedThatCannotBeResolvedIsLoggedOnceAndTheOthersAreStillFound() {
    Serf seed = members.start("seed");

    Serf late =
        members.start(
            "late",
            config ->
                config
                    .reconnectInterval(OFTEN)
                    .seeds(List.of("nosuch.invalid", "seed/" + addressOf(seed))));

    awaitStatus(late, "seed", MemberStatus.ALIVE);
    assertThat(members.log())
        .filteredOn(line -> line.contains("WARN") && line.contains("nosuch.invalid"))
        .singleElement()
        .asString()
        .contains("kserf: seed: failed to resolve nosuch.invalid: lookup nosuch.invalid");
  }

  /**
   * As with a headless Service, whose name at first resolves only to the member that looks it up.
   */
  @Test
  void aNameThatAtFirstResolvesToTheMemberItselfIsLookedUpAgain() {
    TestNames.set("moving.test", "127.71.9.11");
    Serf early =
        members.start(
            "early",
            config ->
                config
                    .bind("127.71.9.11:" + PORT)
                    .reconnectInterval(OFTEN)
                    .seeds(List.of("moving.test")));
    members.start("first", config -> config.bind("127.71.9.12:" + PORT));
    TestNames.set("moving.test", "127.71.9.11", "127.71.9.12");
    awaitStatus(early, "first", MemberStatus.ALIVE);

    members.start("second", config -> config.bind("127.71.9.13:" + PORT));
    TestNames.set("moving.test", "127.71.9.13");
    awaitStatus(early, "second", MemberStatus.ALIVE);
  }

  @Test
  void seedsThatAreAddedLaterBringTwoClustersTogether() {
    Serf a = members.start("a", config -> config.reconnectInterval(OFTEN));
    Serf b = members.start("b");
    Serf c = members.start("c");
    Serf d = members.start("d");
    join(a, b);
    join(c, d);

    a.addSeeds(List.of(addressOf(b), addressOf(d)));

    // The others learn of it by gossip, which may miss one for a while.
    awaitStatus(a, "c", MemberStatus.ALIVE);
    awaitStatus(d, "b", MemberStatus.ALIVE);
  }

  @Test
  void aSeedThatIsNoAddressIsRefusedAtOnce() {
    SerfConfig config = SerfConfig.lan();

    assertThatThrownBy(() -> config.seeds(List.of("10.0.0.1", "10.0.0.1:x")))
        .isInstanceOf(SerfException.class)
        .hasMessageStartingWith("join address '10.0.0.1:x' is not host:port");
    assertThatThrownBy(() -> config.seeds(List.of("/10.0.0.1")))
        .hasMessage("empty node name provided");
  }

  @Test
  void seedsRequireRejoinForever() {
    SerfConfig config = SerfConfig.local().seeds(List.of("10.0.0.1")).rejoinForever(false);

    assertThatThrownBy(() -> Serf.create(config))
        .isInstanceOf(SerfException.class)
        .hasMessage("seeds require rejoinForever (turn it on, or call join instead)");
  }

  @Test
  void rejoiningForEverIsOnUnlessItIsTurnedOff() {
    assertThat(SerfConfig.lan().settings.rejoinForever()).isTrue();
    assertThat(SerfConfig.lan().rejoinForever(false).settings.rejoinForever()).isFalse();
  }

  @Test
  void anErrorWhileNamesAreLookedUpDoesNotEndTheSearch() throws Exception {
    Log broken =
        (level, message) -> {
          if (level == Log.Level.WARN) {
            throw new NoClassDefFoundError("io/kserf/Gone");
          }
        };
    EngineEventLoop loop = EngineEventLoop.of("web1", null);
    var found = new CompletableFuture<List<JoinTarget>>();

    new DnsSeedResolver(List.of("nosuch.invalid"), 7946, loop, broken).lookUp(found::complete);

    assertThat(found.get(1, TimeUnit.MINUTES)).isEmpty();
    loop.close().join();
  }
}
