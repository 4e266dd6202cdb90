package io.kserf.healing.actions.traffic;

import static io.kserf.healing.evidence.ReportedCondition.AGENT_DOWN;
import static io.kserf.healing.evidence.ReportedCondition.DEGRADED;
import static io.kserf.healing.evidence.ReportedCondition.MEMBER_ALIVE;
import static io.kserf.healing.evidence.ReportedCondition.NODE_DOWN;
import static io.kserf.healing.evidence.ReportedCondition.REACHABLE;
import static io.kserf.healing.evidence.ReportedCondition.REBOOTING;

import io.fabric8.kubernetes.api.model.Node;
import io.kserf.api.v1alpha1.healing.Diagnosis;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicySpec;
import io.kserf.healing.diagnosis.Findings;
import io.kserf.healing.diagnosis.NodeHealth;
import io.kserf.healing.evidence.Evidence.MemberState;
import io.kserf.healing.evidence.ReportedCondition;
import io.kserf.healing.permission.Action;
import io.kserf.healing.permission.Permission.DryRun;
import io.kserf.healing.permission.Permissions;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.common.util.DiffableMap;
import io.kserf.operator.common.util.IncidentLog;
import io.kserf.operator.common.util.IncidentLog.Topic;
import io.kserf.operator.common.util.Instants;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps Kserf's two node conditions, on which other tools act. Each is removed from the nodes on
 * which no policy reports it. Not thread-safe.
 *
 * <ul>
 *   <li>{@value ReportedCondition#REACHABLE} is True while a node is healthy, Unknown after it has
 *       shut down, and False once any policy finds the node down. In between it keeps its value.
 *   <li>{@value ReportedCondition#DEGRADED} is True while any policy finds the node degraded, and
 *       does not exist otherwise.
 * </ul>
 */
public final class NodeConditions {
  /** A write is not repeated for this long, because it was refused or the watch is late. */
  public static final Duration REPEAT_INTERVAL = Duration.ofSeconds(1);

  /**
   * The reason and the message of SerfDegraded may change with every probe, so its writes are
   * spaced by this time.
   */
  private static final Duration DEGRADED_INTERVAL = Duration.ofSeconds(5);

  /** SerfDegraded outlasts its diagnosis by this time, in which a new operator can confirm it. */
  private static final Duration REMOVAL_DELAY = Duration.ofSeconds(15);

  private final Writer writer;
  private final Permissions permissions;
  private final IncidentLog log;
  private final InstantSource clock;

  /** The last write of each condition that is outdated, or may soon change again. */
  private final Map<Key, Write> writes = new HashMap<>();

  /** When each node that has or needs SerfDegraded was last degraded, or could not be diagnosed. */
  private final Map<String, Instant> lastDegraded = new HashMap<>();

  private final Set<Key> outdated = new HashSet<>();
  private List<Source> lastSources = List.of();
  private DiffableMap<Node> lastNodes = DiffableMap.empty();

  /** Writes to the nodes. */
  public interface Writer {
    /**
     * Writes or removes the condition, unless the node has this value or was replaced. Does not
     * block.
     *
     * @param then is called later, exactly once, on the caller's thread, with the reason if the
     *     write has failed. No pass has to follow, because thousands of writes may fail
     */
    void write(Node node, ReportedCondition value, Consumer<Optional<String>> then);
  }

  /**
   * A policy that covers nodes, even if another operator manages it.
   *
   * @param findings empty if this operator has no diagnoses. The policy's nodes then keep their
   *     conditions
   * @param needsCorrection whether the policy only watches for the recovery of its nodes
   */
  public record Source(
      SerfHealingPolicySpec policy, Optional<Findings> findings, boolean needsCorrection) {
    private boolean selects(Node node) {
      return policy.nodeCondition().enabled()
          && policy.nodeSelector().matches(node.getMetadata().getLabels());
    }

    private @Nullable NodeHealth healthOf(Node node) {
      return findings.isEmpty() ? null : findings.get().byName().get(ResourceNames.nameOf(node));
    }

    private List<Object> settings() {
      return List.of(policy, findings.isPresent(), needsCorrection);
    }
  }

  private record Key(String node, String type) {}

  /**
   * @param endedAt null while the write is in progress
   */
  private record Write(
      ReportedCondition value, @Nullable Instant endedAt, Optional<String> problem) {
    boolean delays(ReportedCondition next, Instant now) {
      if (endedAt == null) {
        return true;
      }
      if (value.type().equals(DEGRADED)) {
        return Instants.isWithin(endedAt, DEGRADED_INTERVAL, now);
      }
      return value.isLike(next) && Instants.isWithin(endedAt, REPEAT_INTERVAL, now);
    }
  }

  public NodeConditions(
      Writer writer, Permissions permissions, IncidentLog log, InstantSource clock) {
    this.writer = writer;
    this.permissions = permissions;
    this.log = log;
    this.clock = clock;
  }

  /**
   * Starts the writes that are due.
   *
   * @param nodes all Nodes, by name
   * @return whether further writes may become due with time alone
   */
  public boolean update(List<Source> sources, DiffableMap<Node> nodes) {
    if (!permissions.allows(new Action.Reconcile())) {
      return false;
    }
    var names = namesToCheck(sources, nodes);
    lastSources = sources;
    lastNodes = nodes;
    outdated.clear();
    lastDegraded.keySet().retainAll(nodes.keySet());
    for (var name : names) {
      var node = Objects.requireNonNull(nodes.get(name));
      var selecting = sources.stream().filter(source -> source.selects(node)).toList();
      apply(node, reachability(node, selecting));
      apply(node, degradation(node, selecting));
    }
    writes
        .entrySet()
        .removeIf(it -> !needsLastWrite(it.getKey()) && it.getValue().endedAt() != null);
    return !outdated.isEmpty() || !lastDegraded.isEmpty();
  }

  private boolean needsLastWrite(Key key) {
    return outdated.contains(key)
        || (key.type().equals(DEGRADED) && lastDegraded.containsKey(key.node()));
  }

  /** If policies differ, one that finds the node down prevails, and otherwise the first. */
  private ReportedCondition reachability(Node node, List<Source> sources) {
    boolean isReported = false;
    var values = new ArrayList<ReportedCondition>();
    for (var source : sources) {
      isReported |=
          !(permissions.permit(new Action.ChangeCluster(source.policy())) instanceof DryRun);
      var health = source.healthOf(node);
      if (health != null
          && !source.needsCorrection()
          && permissions.allows(new Action.ReportReachability(source.policy(), health))) {
        reachabilityOf(health).ifPresent(values::add);
      }
    }
    if (!isReported) {
      return ReportedCondition.absent(REACHABLE);
    }
    if (values.isEmpty()) {
      return ReportedCondition.of(node, REACHABLE);
    }
    return values.contains(NODE_DOWN) ? NODE_DOWN : values.getFirst();
  }

  /** Empty if the node's state is not certain, or if it never had an agent. */
  private static Optional<ReportedCondition> reachabilityOf(NodeHealth health) {
    if (health.diagnosis() == Diagnosis.NODE_DOWN) {
      return Optional.of(NODE_DOWN);
    }
    if (health.member() == MemberState.ALIVE && health.isUp()) {
      return Optional.of(MEMBER_ALIVE);
    }
    boolean wasDown = NODE_DOWN.isOn(health.node());
    if (health.diagnosis() == Diagnosis.REBOOTING) {
      return wasDown ? Optional.empty() : Optional.of(REBOOTING);
    }
    // An answer from the kernel alone does not clear the condition of a node that was away.
    boolean wasAway = wasDown || REBOOTING.isOn(health.node());
    boolean isAlive = wasAway ? health.isUp() : health.diagnosis() == Diagnosis.AGENT_DOWN;
    return isAlive ? Optional.of(AGENT_DOWN) : Optional.empty();
  }

  private ReportedCondition degradation(Node node, List<Source> sources) {
    var name = ResourceNames.nameOf(node);
    var now = clock.instant();
    var detecting = sources.stream().filter(it -> it.policy().grayFailures().enabled()).toList();
    for (var source : detecting) {
      var health = source.healthOf(node);
      if (health == null || !permissions.allows(new Action.UndoForPolicy(source.policy()))) {
        lastDegraded.put(name, now);
      } else if (health.isDegraded()
          && permissions.allows(new Action.ReportDegradation(source.policy(), health))) {
        lastDegraded.put(name, now);
        return ReportedCondition.degradedBy(health.degradation().orElseThrow());
      }
    }
    var present = ReportedCondition.of(node, DEGRADED);
    if (present.isAbsent() || detecting.isEmpty()) {
      lastDegraded.remove(name);
      return ReportedCondition.absent(DEGRADED);
    }
    lastDegraded.putIfAbsent(name, now);
    return Instants.isWithin(lastDegraded.get(name), REMOVAL_DELAY, now)
        ? present
        : ReportedCondition.absent(DEGRADED);
  }

  /** The nodes with a condition that was outdated, or may have become so. */
  private Set<String> namesToCheck(List<Source> sources, DiffableMap<Node> nodes) {
    if (!settingsOf(sources).equals(settingsOf(lastSources))) {
      return nodes.keySet();
    }
    var names = nodes.differingKeys(lastNodes);
    outdated.forEach(key -> names.add(key.node()));
    names.addAll(lastDegraded.keySet());
    for (int i = 0; i < sources.size(); i++) {
      var findings = sources.get(i).findings().orElse(null);
      if (findings != null) {
        names.addAll(
            findings.byName().differingKeys(lastSources.get(i).findings().orElseThrow().byName()));
        findings.examined().forEach(node -> names.add(node.name()));
      }
    }
    names.retainAll(nodes.keySet());
    return names;
  }

  private static List<List<Object>> settingsOf(List<Source> sources) {
    return sources.stream().map(Source::settings).toList();
  }

  private void apply(Node node, ReportedCondition value) {
    if (value.isOn(node)) {
      return;
    }
    var key = new Key(ResourceNames.nameOf(node), value.type());
    outdated.add(key);
    var last = writes.get(key);
    if (last != null && last.delays(value, clock.instant())) {
      return;
    }
    if (last == null || !last.value().isLike(value)) {
      logChange(key.node(), ReportedCondition.of(node, value.type()), value);
    }
    writes.put(key, new Write(value, null, last == null ? Optional.empty() : last.problem()));
    writer.write(node, value, problem -> onWritten(key, value, problem));
  }

  private void onWritten(Key key, ReportedCondition value, Optional<String> problem) {
    writes.put(key, new Write(value, clock.instant(), problem));
    if (problem.isPresent()) {
      log.failure("writing a node condition", "node %s: %s".formatted(key.node(), problem.get()));
    }
  }

  /** Adding the condition to a node that is alive, or removing it, is no news. */
  private void logChange(String node, ReportedCondition before, ReportedCondition after) {
    if (before.isLike(after) || (isNormal(before) && isNormal(after))) {
      return;
    }
    var change =
        after.type()
            + (after.isAbsent() ? " is being removed" : " is being set to " + after.status());
    log.event(
        Topic.TRAFFIC,
        change,
        "node %s: %s%s".formatted(node, change, after.isAbsent() ? "" : ": " + after.message()));
  }

  private static boolean isNormal(ReportedCondition value) {
    return value.isAbsent() || value.isLike(MEMBER_ALIVE) || value.isLike(AGENT_DOWN);
  }

  /** Why conditions could not be written at the last attempt, by node. */
  public Map<String, String> problems() {
    var problems = new HashMap<String, String>();
    for (var write : writes.entrySet()) {
      write.getValue().problem().ifPresent(why -> problems.put(write.getKey().node(), why));
    }
    return problems;
  }
}
