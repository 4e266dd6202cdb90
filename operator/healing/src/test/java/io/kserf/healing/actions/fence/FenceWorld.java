package io.kserf.healing.actions.fence;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeCondition;
import io.fabric8.kubernetes.api.model.Taint;
import io.kserf.api.v1alpha1.healing.Diagnosis;
import io.kserf.api.v1alpha1.healing.Fence;
import io.kserf.api.v1alpha1.healing.SerfFence;
import io.kserf.api.v1alpha1.healing.SerfFenceSpec;
import io.kserf.api.v1alpha1.healing.SerfFenceStatus;
import io.kserf.api.v1alpha1.healing.SerfFenceStatus.Phase;
import io.kserf.api.v1alpha1.healing.SerfFenceStatus.PowerAction;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicySpec;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicyStatusBuilder;
import io.kserf.api.v1alpha1.healing.SerfHealingSpec;
import io.kserf.api.v1alpha1.healing.StepPhase;
import io.kserf.healing.Healings;
import io.kserf.healing.actions.fence.Choices.Answer;
import io.kserf.healing.actions.fence.Choices.Event;
import io.kserf.healing.actions.fence.FenceClient.Observation;
import io.kserf.healing.actions.steps.Environment;
import io.kserf.healing.actions.steps.HookRequest;
import io.kserf.healing.actions.steps.NodeMarks;
import io.kserf.healing.actions.steps.StepOutcome;
import io.kserf.healing.actions.steps.StepRequest;
import io.kserf.healing.diagnosis.NodeHealthBuilder;
import io.kserf.healing.permission.Permission;
import io.kserf.healing.permission.Permissions;
import io.kserf.healing.permission.Quorum;
import io.kserf.healing.permission.Verdict.Diagnosed;
import io.kserf.operator.common.leadership.Leadership;
import io.kserf.operator.common.resources.ClusterNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.helpers.NOPLogger;

/**
 * One fence with its machine, for tests of the {@link FenceController}. The world answers the
 * requests of a pass, asks its {@link Choices} what goes wrong, and asserts the safety rules.
 */
public final class FenceWorld implements Leadership {
  public static final Instant START = Instant.parse("2026-01-01T12:00:00Z");
  public static final String REDFISH = "{redfish: {secretRef: {name: bmc}}}";

  private static final SerfHealingPolicySpec POLICY = Healings.policy("{}").getSpec();
  private static final String SECRET = "verified";
  private static final Taint SHUTDOWN =
      new Taint("NoSchedule", ClusterNode.SHUTDOWN_TAINT, null, null);

  /** The fence in the API server; null once it is gone. */
  @Nullable SerfFence stored;

  Instant now = START;
  boolean isOn = true;
  boolean isLinkUp;
  boolean isProbed = true;
  boolean portAnswers;
  boolean isReady;
  boolean hasShutdownTaint;
  Permission limits = Permission.ALLOWED;
  boolean hasCapacity = true;
  Duration evidenceAge = Duration.ZERO;
  boolean runsPods = true;
  boolean hasPendingOff;
  boolean isOffByFence;
  NodeMarks marks = new NodeMarks(Map.of(), List.of(), false);
  String secretVersion = "1";
  List<String> verifiedSecrets = List.of(SECRET);
  List<SerfFence> others = List.of();

  /** The part of the release that the API server refuses: "volumes", "pods" or none. */
  String refused = "";

  /** How long the API server waits for a silent admission webhook before it refuses. */
  Duration refusalDelay = Duration.ZERO;

  /** Present if the node is a control plane node. */
  Optional<Quorum> quorum = Optional.empty();

  /** The requests to the method, and the releases. */
  final List<String> log = new ArrayList<>();

  private int renewals;
  private int observedRenewals;
  private boolean ranPodsAtObservation;
  private boolean isExclusive;

  private FenceWorld() {}

  /** A node that has been down for longer than its delay of 30 s. */
  static FenceWorld withMethods(String methods) {
    var world = new FenceWorld();
    world.stored = fence("n1-fence-1", "n1", "{methods: [%s]}".formatted(methods));
    return world;
  }

  static FenceWorld onCloud(String methods) {
    var world = new FenceWorld();
    world.stored =
        fence("n1-fence-1", "n1", "{acceptShutdownTaint: true, methods: [%s]}".formatted(methods));
    return world;
  }

  public static SerfFence fence(String name, String node, String settings) {
    var policy = Healings.policy("steps: [{fence: %s}]".formatted(settings));
    var healing = Healings.of(policy, node, START);
    var fence = new SerfFence();
    fence.getMetadata().setName(name);
    fence.getMetadata().setUid(name);
    fence.setSpec(
        new SerfFenceSpec(
            healing.getSpec().node(),
            SerfHealingSpec.ObjectRef.to(healing),
            healing.getSpec().policy(),
            healing.getSpec().clusterRef(),
            "",
            START,
            false,
            "30s",
            "1m",
            policy.getSpec().steps().getFirst().fence()));
    return fence;
  }

  FenceWorld copy() {
    var copy = new FenceWorld();
    copy.stored = stored;
    copy.now = now;
    copy.isOn = isOn;
    copy.isLinkUp = isLinkUp;
    copy.runsPods = runsPods;
    copy.hasPendingOff = hasPendingOff;
    copy.isOffByFence = isOffByFence;
    copy.marks = marks;
    copy.hasShutdownTaint = hasShutdownTaint;
    copy.renewals = renewals;
    copy.refused = refused;
    return copy;
  }

  SerfFenceStatus status() {
    return Objects.requireNonNull(stored).statusOrEmpty();
  }

  boolean hasEnded() {
    return stored == null || (status().phase() == Phase.DONE && !Fences.hasFinalizer(stored));
  }

  Instant leaseRenewTime() {
    return Instant.EPOCH.plusSeconds(renewals);
  }

  /** A kubelet renews its Lease while it reaches the API server. */
  void letTimePass(Duration duration) {
    now = now.plus(duration);
    apply(Event.LATE_REQUEST_TAKES_EFFECT);
    renew();
  }

  private void renew() {
    if (isOn && isLinkUp) {
      renewals++;
      runsPods |= marks.taints().isEmpty();
    }
  }

  void setPower(boolean on) {
    isOn = on;
    runsPods &= on;
    isOffByFence &= !on;
    renew();
  }

  /** The taint stays on a machine that runs again until its Node is Ready. */
  void runCloudController() {
    hasShutdownTaint = !isOn || (hasShutdownTaint && !isLinkUp);
  }

  private void turnOffByFence() {
    isOffByFence |= isOn;
    hasPendingOff = false;
    setPower(false);
  }

  void apply(Event event) {
    switch (event) {
      case NONE, CRASH, CRASH_AFTER_EFFECT -> {}
      case LEADER_CHANGE -> isExclusive = false;
      case NODE_RETURNS -> {
        isLinkUp = true;
        renew();
      }
      case FENCE_DELETED -> edit(it -> it.getMetadata().setDeletionTimestamp("now"));
      case LATE_REQUEST_TAKES_EFFECT -> {
        if (hasPendingOff) {
          turnOffByFence();
        }
      }
      case USER_TURNS_ON -> setPower(true);
    }
  }

  /** Replaces the stored fence by an edited copy, and returns that copy. */
  SerfFence edit(Consumer<SerfFence> edit) {
    var before = Objects.requireNonNull(stored);
    var from = before.getMetadata();
    var fence = new SerfFence();
    fence.getMetadata().setName(from.getName());
    fence.getMetadata().setUid(from.getUid());
    fence.getMetadata().setFinalizers(from.getFinalizers());
    fence.getMetadata().setDeletionTimestamp(from.getDeletionTimestamp());
    fence.getMetadata().getAnnotations().putAll(from.getAnnotations());
    fence.getMetadata().getLabels().putAll(from.getLabels());
    fence.setSpec(before.getSpec());
    fence.setStatus(before.getStatus());
    edit.accept(fence);
    stored = fence.isMarkedForDeletion() && !Fences.hasFinalizer(fence) ? null : fence;
    if (before.statusOrEmpty().phase() instanceof Phase phase) {
      assertThat(fence.statusOrEmpty().phase().compareTo(phase))
          .as("the phase moves forward")
          .isNotNegative();
    }
    return fence;
  }

  /** Runs one pass, and returns the pause that it asks for. */
  Duration runPass(Choices choices) {
    isExclusive = true;
    var environment =
        new Environment(
            new Permissions(this, () -> now),
            () -> now,
            new SplittableRandom(1),
            NOPLogger.NOP_LOGGER);
    var client = new Client(choices);
    try {
      var pause =
          FenceController.run(Objects.requireNonNull(stored), client, environment, hasCapacity);
      if (pause.isEmpty()) {
        client.request(() -> edit(it -> it.getMetadata().setDeletionTimestamp("now")));
      }
      assertThat(pause.orElse(Duration.ZERO).isNegative()).as("the pause is negative").isFalse();
      return pause.orElse(Duration.ZERO);
    } catch (PassEndedException e) {
      return Duration.ZERO;
    }
  }

  private Optional<Diagnosed> evidence() {
    var since = START.minusSeconds(60);
    var node =
        isOn && isLinkUp
            ? Healings.alive("n1", since)
            : Healings.lost("n1", Diagnosis.NODE_DOWN, since);
    node = NodeHealthBuilder.builder(node).isProbed(isProbed).portAnswers(portAnswers).build();
    var policy = new SerfHealingPolicy();
    policy.setSpec(POLICY);
    policy.setStatus(
        SerfHealingPolicyStatusBuilder.builder(policy.statusOrEmpty())
            .verifiedSecrets(verifiedSecrets)
            .build());
    return Optional.of(
        Healings.verdict(policy, node, limits, node.awaySince(), now.minus(evidenceAge)));
  }

  /** Ends a pass after a crash or a failed request. */
  private static final class PassEndedException extends RuntimeException {
    PassEndedException() {
      super(null, null, false, false);
    }
  }

  private final class Client implements FenceClient {
    private final Choices choices;

    Client(Choices choices) {
      this.choices = choices;
    }

    <T> T request(Supplier<T> effect) {
      var event = choices.event();
      apply(event);
      endPassIf(event == Event.CRASH || stored == null);
      var result = effect.get();
      endPassIf(event == Event.CRASH_AFTER_EFFECT || stored == null);
      return result;
    }

    private static void endPassIf(boolean hasFailed) {
      if (hasFailed) {
        throw new PassEndedException();
      }
    }

    @Override
    public Optional<Diagnosed> verdict() {
      return evidence();
    }

    @Override
    public List<SerfFence> watchedFences() {
      return others;
    }

    @Override
    public Observation observe() {
      return request(FenceWorld.this::observe);
    }

    @Override
    public Quorum checkQuorum() {
      return request(quorum::orElseThrow);
    }

    @Override
    public List<SerfFence> listFences() {
      return request(() -> others);
    }

    @Override
    public SerfFence writeStatus(SerfFence fence, SerfFenceStatus status) {
      return request(() -> edit(it -> it.setStatus(status)));
    }

    @Override
    public SerfFence setFinalizer(SerfFence fence, boolean isPresent) {
      Consumer<SerfFence> change =
          it -> {
            endPassIf(fence != stored);
            it.getMetadata().setFinalizers(isPresent ? List.of(SerfFence.FINALIZER) : List.of());
            it.getMetadata().getLabels().putAll(Fences.labelsOf(fence));
          };
      return request(() -> edit(change));
    }

    @Override
    public PowerResult power(PowerRequest power) {
      return request(() -> answer(power, choices.answer()));
    }

    @Override
    public StepOutcome runHook(Fence.Hook hook, HookRequest request) {
      throw new AssertionError("this world has no hooks");
    }

    @Override
    public void cancelJobs(HookRequest request) {
      request(() -> hasPendingOff = false);
    }

    @Override
    public StepOutcome releaseLeases(Instant failureTime, BooleanSupplier mayAct) {
      return outcomeOf(
          request(() -> release("Leases", mayAct.getAsBoolean() && renewals == observedRenewals)));
    }

    @Override
    public StepOutcome releasePods(Instant proofTime, BooleanSupplier mayAct) {
      var outcome = outcomeOf(request(() -> release("pods", mayAct.getAsBoolean())));
      return refused.equals("pods") ? new StepOutcome.Retry("refused") : outcome;
    }

    private static StepOutcome outcomeOf(boolean isReleased) {
      return isReleased ? StepOutcome.completed(StepPhase.DONE) : StepRequest.OUTDATED;
    }

    @Override
    public Optional<String> writeMarks(Node node, NodeMarks next) {
      return request(() -> write(next));
    }
  }

  /** A kubelet that has booted writes its Node, so that the write has a conflict. */
  private Optional<String> write(NodeMarks next) {
    var taints = new ArrayList<>(next.taints());
    boolean keepsShutdownTaint = taints.remove(SHUTDOWN);
    if (next.isOutOfService()
        && !marks.isOutOfService()
        && !release("volumes", renewals == observedRenewals || ranPodsAtObservation)) {
      return Optional.of("conflict");
    }
    hasShutdownTaint = keepsShutdownTaint;
    marks = new NodeMarks(next.annotations(), taints, next.isCordoned());
    return Optional.empty();
  }

  private boolean release(String what, boolean isAllowed) {
    if (what.equals(refused)) {
      now = now.plus(refusalDelay);
      return false;
    }
    if (isAllowed) {
      assertThat(runsPods)
          .as("the machine runs its pods while its %s are released", what)
          .isFalse();
      log.add(what);
    }
    return isAllowed;
  }

  private Observation observe() {
    observedRenewals = renewals;
    ranPodsAtObservation = runsPods;
    var node = Healings.alive("n1", START).node();
    quorum.ifPresent(
        _ -> node.getMetadata().getLabels().put("node-role.kubernetes.io/control-plane", ""));
    node.getMetadata().setAnnotations(marks.annotations());
    node.getSpec().getTaints().addAll(marks.taints());
    if (hasShutdownTaint) {
      node.getSpec().getTaints().add(SHUTDOWN);
    }
    var ready = new NodeCondition(null, null, null, null, isReady ? "True" : "Unknown", "Ready");
    node.getStatus().setConditions(List.of(ready));
    node.getSpec().setUnschedulable(marks.isCordoned());
    var versions =
        Collections.nCopies(
            Objects.requireNonNull(stored).getSpec().fence().methods().size(), secretVersion);
    return new Observation(Optional.of(node), Optional.of(leaseRenewTime()), true, versions);
  }

  private PowerResult answer(FenceClient.PowerRequest power, Answer answer) {
    boolean isJob = !(power.method() instanceof Fence.Redfish);
    boolean turnsOff = power.action() == PowerAction.TURN_OFF;
    boolean isChange =
        turnsOff ? isOn || isJob : power.action() == PowerAction.TURN_ON && (!isOn || isJob);
    log.add(power.action() + " " + power.method().getClass().getSimpleName());
    if (answer == Answer.SILENT || answer == Answer.REFUSES) {
      var kind = answer == Answer.SILENT ? PowerResult.Kind.SILENT : PowerResult.Kind.REFUSED;
      return PowerResult.of(isJob ? PowerResult.Kind.FAILED : kind, "no", isJob);
    }
    if (isJob && turnsOff && hasPendingOff && answer != Answer.OBEYS) {
      return PowerResult.of(PowerResult.Kind.RUNNING, "running", true);
    }
    if (isChange && !(isJob && hasPendingOff) && !power.request().mayAct().getAsBoolean()) {
      return PowerResult.WITHHELD;
    }
    boolean wasOn = isOn;
    if (isChange) {
      switchPower(turnsOff, answer, isJob && hasPendingOff);
    }
    if (answer == Answer.ACTS_WITHOUT_ANSWER) {
      return PowerResult.of(
          isJob ? PowerResult.Kind.FAILED : PowerResult.Kind.SILENT, "no", isChange);
    }
    return isJob && answer == Answer.ACTS_LATER
        ? PowerResult.of(PowerResult.Kind.RUNNING, "running", true)
        : PowerResult.of(isJob ? isOn : wasOn, SECRET, isChange);
  }

  private void switchPower(boolean turnsOff, Answer answer, boolean wasRequested) {
    if (!wasRequested) {
      assertThat(isExclusive).as("only an exclusive leader switches").isTrue();
      assertThat(status().turnedOff() && Fences.hasFinalizer(stored))
          .as("the request to turn off is recorded")
          .isTrue();
      assertThat(turnsOff && isOn && isLinkUp).as("a node that is back is turned off").isFalse();
    }
    if (answer == Answer.ACTS_LATER) {
      hasPendingOff |= turnsOff;
    } else if (turnsOff) {
      turnOffByFence();
    } else {
      setPower(true);
    }
  }

  @Override
  public boolean leads() {
    return true;
  }

  @Override
  public boolean isExclusive() {
    return isExclusive;
  }

  @Override
  public Optional<String> nodeOfOtherLeader() {
    return Optional.empty();
  }
}
