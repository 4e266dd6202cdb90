package io.kserf.interop;

import static io.kserf.interop.MixedCluster.SOON;
import static io.kserf.interop.MixedCluster.awaitAllAlive;
import static io.kserf.interop.MixedCluster.awaitAnswers;
import static io.kserf.interop.MixedCluster.awaitStatus;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Our library and HashiCorp's agent: each must treat the other like a member of its own kind.
 * {@link LargerClusterIT} covers the current version with encryption.
 */
@ParameterizedClass(name = "{0}")
@EnumSource(value = SerfVariant.class, mode = EnumSource.Mode.EXCLUDE, names = "ENCRYPTED")
@Tag("full")
class MixedClusterIT {
  @RegisterExtension final MixedCluster cluster = new MixedCluster();

  /** The agent that the library joins. */
  @Parameter SerfVariant variant;

  private Peer ours;
  private Peer theirs;

  @BeforeEach
  void start() {
    cluster.encryptWith(variant.key());
    theirs = cluster.agent("theirs", variant.binary(), variant.binary());
    ours = cluster.library("ours");
  }

  private void join() {
    ours.join(theirs);
    awaitAllAlive(ours, theirs);
  }

  private static void awaitTag(Peer observer, Peer other, String key, String value) {
    await("%s sees %s=%s of %s".formatted(observer.name(), key, value, other.name()))
        .atMost(SOON)
        .untilAsserted(
            () -> assertThat(observer.sees(other).orElseThrow().tags()).containsEntry(key, value));
  }

  @Test
  void eachSeesTheOtherAliveWithItsAddressAndTags() {
    join();

    assertThat(theirs.sees(ours).orElseThrow())
        .isEqualTo(new Seen("ours", ours.address(), "alive", Map.of("role", "role-of-ours")));
    assertThat(ours.sees(theirs).orElseThrow())
        .isEqualTo(new Seen("theirs", theirs.address(), "alive", Map.of("role", "role-of-theirs")));
  }

  @Test
  void theyCanJoinThroughUsAsWell() {
    theirs.join(ours);

    awaitAllAlive(ours, theirs);
  }

  @Test
  void aChangeOfTagsIsSeenByTheOther() {
    join();

    ours.setTag("zone", "a");
    theirs.setTag("zone", "b");

    awaitTag(theirs, ours, "zone", "a");
    awaitTag(ours, theirs, "zone", "b");
    assertThat(theirs.sees(ours).orElseThrow().tags()).containsEntry("role", "role-of-ours");
  }

  @Test
  void aUserEventIsReceivedByBothOnce() {
    join();

    ours.userEvent("deploy", "from us");
    theirs.userEvent("deploy", "from them");

    for (Peer peer : List.of(ours, theirs)) {
      await("both events at " + peer.name())
          .atMost(SOON)
          .untilAsserted(
              () ->
                  assertThat(peer.userEvents())
                      .containsExactlyInAnyOrder("deploy from us", "deploy from them"));
    }
  }

  @Test
  void aQueryIsAnsweredByBoth() {
    join();

    var answers = Map.of("ours", "ours", "theirs", "theirs");
    for (Peer asking : List.of(theirs, ours)) {
      awaitAnswers(asking::ask, found -> assertThat(found).isEqualTo(answers));
    }
  }

  @Test
  void theirCrashIsNoticedAndSoIsTheirReturn() {
    join();

    theirs.kill();
    awaitStatus(ours, theirs, "failed");

    theirs.restart();
    theirs.join(ours);
    awaitAllAlive(ours, theirs);
  }

  @Test
  void ourCrashIsNoticedAndSoIsOurReturn() {
    join();

    ours.kill();
    awaitStatus(theirs, ours, "failed");

    ours.restart();
    ours.join(theirs);
    awaitAllAlive(ours, theirs);
  }

  @Test
  void theirLeaveIsSeenAsALeave() {
    join();

    theirs.leave();

    awaitStatus(ours, theirs, "left");
  }

  @Test
  void ourLeaveIsSeenAsALeave() {
    join();

    ours.leave();

    awaitStatus(theirs, ours, "left");
  }
}
