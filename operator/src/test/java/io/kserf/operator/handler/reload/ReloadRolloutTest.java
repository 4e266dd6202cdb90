package io.kserf.operator.handler.reload;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.api.v1alpha1.handler.Reload;
import io.kserf.api.v1alpha1.handler.ReloadStatus;
import io.kserf.api.v1alpha1.handler.ReloadStatus.State;
import io.kserf.rpc.protocol.ReloadRpc;
import io.kserf.rpc.protocol.ReloadRpc.Outcome;
import io.kserf.rpc.protocol.ReloadRpc.Result;
import io.kserf.rpc.protocol.ReloadRpc.Target;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Three pods in simulated time. The length of a content stands for its layout. */
class ReloadRolloutTest implements ReloadRollout.Calls {
  private static final Reload SPEC =
      new Reload(List.of("web"), List.of("tls"), null, null, "500ms");
  private static final String BAD = "XX";

  private Instant now = Instant.parse("2026-01-01T00:00:00Z");
  private final Server a = new Server("a");
  private final Server b = new Server("b");
  private final Server c = new Server("c");
  private final List<Server> servers = new ArrayList<>(List.of(a, b, c));
  private final List<String> reloads = new ArrayList<>();
  private final List<String> refreshes = new ArrayList<>();
  private ReloadRollout rollout = new ReloadRollout(SPEC, this, () -> now);
  private Harm harm = Harm.REFUSES;
  private String settings = "first";
  private String watchedVolumes = "config";
  private boolean hasNewResult;

  /** What an invalid file does to a server. */
  enum Harm {
    REFUSES,
    RESTARTS,
    TURNS_UNREADY,
    FAILS_ONLY_THE_CHECK
  }

  private final class Server {
    final String name;
    String content = "v0";
    String loaded = content;
    Instant arrivedAt = now.minusSeconds(3600);
    Instant startedAt = arrivedAt;
    boolean isReady = true;
    boolean isNodeReady = true;
    boolean isPortOpen = true;
    boolean isMixed;
    boolean losesResponses;
    String annotation = "";
    String secretLinks = "";

    Server(String name) {
      this.name = name;
    }

    void receive(String next) {
      content = next;
      arrivedAt = now;
    }

    ReloadRollout.Observation observe() {
      var volumes = List.of(new ReloadRpc.Volume("secret", "config", List.of()));
      var target =
          new Target(
              name,
              volumes,
              List.of(
                  new ReloadRpc.Container(
                      "web", startedAt.toString(), startedAt.getEpochSecond())));
      var pod =
          new ReloadablePod(
              name,
              name,
              "",
              Instant.EPOCH,
              new PodMounts(volumes, List.of("web"), List.of(), false, Optional.empty()),
              target,
              "",
              "",
              isReady,
              true,
              ReloadRecord.parse(annotation));
      var files =
          new PodFiles(
              arrivedAt + watchedVolumes,
              "length " + content.length(),
              arrivedAt,
              !arrivedAt.isAfter(startedAt),
              isMixed,
              "",
              secretLinks);
      return new ReloadRollout.Observation(pod, Optional.of(files), isNodeReady);
    }

    Result reload() {
      if (!isPortOpen) {
        return Result.tryAgain("the port is closed");
      }
      if (losesResponses) {
        return new Result(Outcome.UNKNOWN, "no response");
      }
      reloads.add(name + " " + content);
      boolean isBad = content.startsWith(BAD);
      if (isBad && harm == Harm.REFUSES) {
        return Result.failed("syntax error, line 1");
      }
      if (isBad && harm == Harm.RESTARTS) {
        startedAt = now;
      }
      if (harm == Harm.TURNS_UNREADY) {
        isReady = !isBad;
      }
      loaded = content;
      return Result.SUCCEEDED;
    }
  }

  private Server serverOf(ReloadablePod pod) {
    return servers.stream()
        .filter(server -> server.name.equals(pod.name()))
        .findAny()
        .orElseThrow();
  }

  @Override
  public Future<Result> reload(ReloadablePod pod, PodFiles files) {
    hasNewResult = true;
    return CompletableFuture.completedFuture(serverOf(pod).reload());
  }

  @Override
  public Future<Result> check(ReloadablePod pod) {
    hasNewResult = true;
    boolean fails = harm == Harm.FAILS_ONLY_THE_CHECK && serverOf(pod).loaded.startsWith(BAD);
    return CompletableFuture.completedFuture(
        fails ? Result.tryAgain("status 503") : Result.SUCCEEDED);
  }

  /** Runs only the passes that a result or the rollout itself requests. */
  private void run(double seconds) {
    var end = now.plusMillis((long) (seconds * 1000));
    while (now.isBefore(end)) {
      hasNewResult = false;
      rollout.advance(servers.stream().map(Server::observe).toList(), settings);
      rollout.takeRefreshes(2).forEach(pod -> refreshes.add(pod.name()));
      rollout
          .pods()
          .forEach(
              pod ->
                  serverOf(pod.pod()).annotation =
                      pod.record().map(ReloadRecord::format).orElse(""));
      now = Collections.min(List.of(hasNewResult ? now : rollout.nextPass(), end)).plusMillis(1);
    }
  }

  private void changeConfigMap(String content, Server... reached) {
    rollout.onChange(LatestChange.at(now));
    List.of(reached).forEach(server -> server.receive(content));
  }

  private void restartOperator() {
    rollout = new ReloadRollout(SPEC, this, () -> now);
  }

  private ReloadProgress progress() {
    return ReloadProgress.of(SPEC, rollout, "", new TreeMap<>(), Optional.empty());
  }

  private List<State> states() {
    return Objects.requireNonNull(progress().status()).pods().stream()
        .map(ReloadStatus.PodEntry::state)
        .toList();
  }

  @BeforeEach
  void start() {
    run(600);
  }

  @Test
  void podsThatHaveStartedWithTheirFilesAreLeftAlone() {
    assertThat(reloads).isEmpty();
    assertThat(refreshes).isEmpty();
    assertThat(states()).containsOnly(State.STARTED_WITH_FILES);
  }

  @Test
  void onePodGoesFirstAndEachIsToldOnceAlthoughTheOperatorRestarts() {
    changeConfigMap("v1", a, b, c);
    run(0.4);
    assertThat(states()).containsExactly(State.VERIFYING, State.PENDING, State.PENDING);
    restartOperator();
    run(0.6);
    assertThat(states()).containsOnly(State.ACCEPTED);
    restartOperator();
    run(600);

    assertThat(reloads).containsExactly("a v1", "b v1", "c v1");
  }

  @Test
  void aPodIsNeitherToldNorCountedBeforeItsFilesArrive() {
    changeConfigMap("v1", a, b);
    c.isNodeReady = false;
    run(600);
    assertThat(states()).containsExactly(State.WAITING_FOR_FILES, State.ACCEPTED, State.ACCEPTED);
    assertThat(refreshes).containsExactly("a", "b", "c", "c");

    c.isNodeReady = true;
    c.receive("v1");
    run(600);

    assertThat(reloads).containsExactly("a v1", "b v1", "c v1");
  }

  @Test
  void aSecretThatReachesOnePodHurriesTheOtherKubelets() {
    b.secretLinks = "new";
    b.receive("v1");
    run(0.3);
    assertThat(refreshes).contains("a", "c");
    a.receive("v1");
    c.receive("v1");
    run(0.3);

    assertThat(reloads).containsExactly("b v1", "a v1", "c v1");
    assertThat(progress().reason()).isEqualTo("UpToDate");
  }

  @ParameterizedTest
  @EnumSource
  void invalidFilesReachOnePodAndTheCorrectionReachesAll(Harm kind) {
    harm = kind;
    changeConfigMap(BAD, b);
    run(0.1);
    a.receive(BAD);
    c.receive(BAD);
    run(600);
    assertThat(progress().message()).contains("pod b");
    restartOperator();
    changeConfigMap("XXX", a, c);
    run(5);
    b.receive("XXX");
    run(600);
    changeConfigMap("v3", a, b, c);
    run(1);

    assertThat(reloads).containsExactly("b XX", "b XXX", "b v3", "a v3", "c v3");
    assertThat(progress().reason()).isEqualTo("UpToDate");
  }

  @Test
  void aPodWhoseKubeletHasMissedTheCorrectionIsNotToldOfTheInvalidFiles() {
    changeConfigMap(BAD, a, b, c);
    run(5);
    changeConfigMap("v2", a, b);
    run(60);

    assertThat(reloads).containsExactly("a XX", "a v2", "b v2");
  }

  @Test
  void theFirstPodDoesNotVouchForALaterChange() {
    changeConfigMap("v1", a, b, c);
    run(0.3);
    changeConfigMap(BAD, b, c);
    run(60);

    assertThat(reloads).containsExactly("a v1", "b XX");
  }

  @Test
  void aCorrectionDoesNotWaitForAFailedPodWhoseKubeletHangs() {
    changeConfigMap(BAD, a, b, c);
    run(5);
    changeConfigMap("corrected", b, c);
    run(15);

    assertThat(reloads).containsExactly("a XX", "b corrected", "c corrected");
  }

  @Test
  void newSettingsRepeatAFailedReloadAndDeletingThePodTriesAnother() {
    changeConfigMap(BAD, a, b, c);
    run(5);
    assertThat(progress().reason()).isEqualTo("FirstPodFailed");
    assertThat(progress().message()).endsWith("syntax error, line 1");
    settings = "second";
    run(5);
    servers.remove(a);
    run(5);

    assertThat(reloads).containsExactly("a XX", "a XX", "b XX");
  }

  @Test
  void aPodThatCannotBeToldDelaysNoOtherAndIsToldLater() {
    a.isPortOpen = false;
    changeConfigMap("v1", a, b, c);
    run(600);
    assertThat(progress().problem().orElseThrow().message())
        .contains("pod a", "the port is closed");
    a.isPortOpen = true;
    run(20);

    assertThat(reloads).containsExactly("b v1", "c v1", "a v1");
  }

  @Test
  void aPodThatIsNotReadyIsToldLastAndNotWhileItStarts() {
    a.isReady = false;
    b.isReady = false;
    b.startedAt = now.minusSeconds(1);
    changeConfigMap("v1", a, b, c);
    run(20);
    assertThat(reloads).containsExactly("c v1", "a v1");
    run(20);

    assertThat(reloads).endsWith("b v1");
  }

  @Test
  void aMixedVolumeIsRefreshedAndGetsTimeBeforeTheReload() {
    a.isMixed = true;
    changeConfigMap("v1", a);
    run(1.9);
    assertThat(reloads).isEmpty();
    run(600);

    assertThat(reloads).containsExactly("a v1");
    assertThat(refreshes).containsOnlyOnce("a");
  }

  @Test
  void noOtherPodGoesFirstWhileTheFirstMayHaveBeenTold() {
    a.losesResponses = true;
    changeConfigMap(BAD, a, b, c);
    run(60);
    a.losesResponses = false;
    run(60);

    assertThat(reloads).containsExactly("a XX");
  }

  @Test
  void aFailedPodThatRestartsWithNewFilesHasToStayReady() {
    harm = Harm.RESTARTS;
    changeConfigMap(BAD, a, b, c);
    run(5);
    changeConfigMap("XXX", a, b, c);
    a.startedAt = now;
    run(0.2);
    a.isReady = false;
    run(600);

    assertThat(reloads).containsExactly("a XX");
    assertThat(progress().reason()).isEqualTo("FirstPodFailed");
  }

  @Test
  void aHaltAlsoHoldsPodsThatMountOtherKeys() {
    changeConfigMap(BAD, a);
    b.receive("XXX");
    run(600);

    assertThat(reloads).containsExactly("a XX");
    assertThat(states()).containsExactly(State.FAILED, State.PENDING, State.FILES_UNCHANGED);
  }

  @Test
  void afterTwoQuickChangesTheFirstPodGetsTimeToReceiveTheSecond() {
    changeConfigMap("v1");
    run(0.3);
    changeConfigMap(BAD, b, c);
    a.receive("v1");
    run(1);
    a.receive(BAD);
    run(60);

    assertThat(reloads).containsExactly("a v1", "a XX");
  }

  @Test
  void aFirstPodWhoseKubeletHangsDuringABurstDoesNotHoldTheOthers() {
    changeConfigMap("v1", a, b, c);
    run(0.1);
    a.receive("v2");
    now = now.plusSeconds(5);
    changeConfigMap("v3", b, c);
    run(5);

    assertThat(reloads).containsExactly("a v1", "b v3", "c v3");
  }

  @Test
  void filesThatArriveJustBeforeTheOperatorSeesTheChangeCount() {
    a.receive("v1");
    run(0.1);
    changeConfigMap("v1", b, c);
    run(1);

    assertThat(states()).containsOnly(State.ACCEPTED);
  }

  @Test
  void namingAnotherVolumeCausesNoReloadAndLosesNoLaterChange() {
    changeConfigMap("v1", a, b, c);
    now = now.plusMillis(50);
    run(5);
    settings = "second";
    watchedVolumes = "config and tls";
    restartOperator();
    run(5);
    changeConfigMap("v2", a, b, c);
    run(5);

    assertThat(reloads).containsExactly("a v1", "b v1", "c v1", "a v2", "b v2", "c v2");
  }
}
