package io.kserf.operator.cluster.plan;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.kserf.api.v1alpha1.cluster.EncryptionStatus.Step;
import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.api.v1alpha1.members.ObservedMember;
import io.kserf.operator.agents.AgentCommandExecutor;
import io.kserf.operator.agents.KeyringObservation;
import io.kserf.operator.agents.connection.BlockedPath;
import io.kserf.operator.cluster.certificates.CertificateRotation.CertificateState;
import io.kserf.operator.cluster.encryption.EncryptionStage;
import io.kserf.operator.cluster.encryption.KeyringContent;
import io.kserf.operator.cluster.encryption.KeyringSecret;
import io.kserf.operator.cluster.encryption.KeyringState;
import io.kserf.operator.cluster.encryption.ManagedKeyring;
import io.kserf.operator.cluster.members.MemberList;
import io.kserf.operator.cluster.members.SampleMembers;
import io.kserf.operator.cluster.workload.AgentCredentials;
import io.kserf.operator.cluster.workload.AgentPod;
import io.kserf.operator.cluster.workload.PodTemplateRevision;
import io.kserf.operator.common.agents.AgentEndpoint;
import io.kserf.operator.common.agents.AgentReport;
import io.kserf.operator.common.agents.AgentReports;
import io.kserf.operator.common.agents.AgentView;
import io.kserf.operator.common.agents.MemberObservation;
import io.kserf.operator.common.resources.ClusterNode;
import io.kserf.operator.common.resources.Problem;
import io.kserf.swim.EncryptionMismatch;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/** Builds observations for tests: agents are named after their nodes a, b, c. */
public final class Observed {
  private SerfCluster cluster = SampleMembers.cluster();
  private AgentCredentials credentials = SampleMembers.credentials();
  private Optional<Problem> portClash = Optional.empty();
  private PodTemplateRevision template = new PodTemplateRevision(true, "new");
  private Instant watchedSince = SampleMembers.NOON.minusSeconds(600);
  private final List<ClusterNode> nodes = new ArrayList<>();
  private final List<AgentPod> pods = new ArrayList<>();
  private final List<AgentReport> reports = new ArrayList<>();
  private final List<HasMetadata> strangers = new ArrayList<>();
  private final List<BlockedPath> paths = new ArrayList<>();
  private final List<AgentCommandExecutor.Failure> failures = new ArrayList<>();
  private boolean disputesLast = true;

  private List<ObservedMember> known = List.of();
  private KeyringObservation observation =
      KeyringObservation.unknown(SampleMembers.NOON, "the agents have not been polled yet");

  public static Observed nodes(String... names) {
    var observed = new Observed();
    Arrays.stream(names).forEach(name -> observed.node(name, Map.of()));
    return observed;
  }

  public Observed node(String name, Map<String, String> labels) {
    nodes.add(new ClusterNode(name, Optional.of(name), labels, List.of(), true, true));
    pods.add(
        new AgentPod(
            "pod-" + name,
            name,
            Optional.of(name),
            cluster.getSpec().ports(),
            true,
            "uid-" + name,
            false,
            "new",
            true,
            0,
            Optional.empty()));
    return this;
  }

  public Observed of(SerfCluster cluster) {
    this.cluster = cluster;
    return this;
  }

  /** The agent answers and reports this view. */
  public Observed sees(String agent, MemberObservation... members) {
    reports.add(
        new AgentReport(
            agent(agent),
            true,
            SampleMembers.NOON,
            null,
            AgentView.of(agent, Arrays.asList(members))));
    return this;
  }

  /** The agent answers and was not asked for its view. */
  public Observed answers(String agent) {
    reports.add(new AgentReport(agent(agent), true, SampleMembers.NOON, null, null));
    return this;
  }

  public Observed silent(String agent, int seconds, String problem) {
    reports.add(
        new AgentReport(
            agent(agent), false, SampleMembers.NOON.minusSeconds(seconds), problem, null));
    return this;
  }

  public Observed stopped(String node, String words) {
    return pod(node, false, pod -> pod.templateId(), false, Optional.of(words));
  }

  /** The node's pod was made from the previous template. */
  public Observed old(String node) {
    return pod(node, false, pod -> "old", true, Optional.empty());
  }

  /** As {@link #old}, and its agent does not run. */
  public Observed broken(String node) {
    return pod(node, false, pod -> "old", false, Optional.empty());
  }

  /** The node's pod is new, and not ready yet. */
  public Observed starting(String node) {
    return pod(node, false, pod -> "new", false, Optional.empty());
  }

  public Observed deleting(String node) {
    return pod(node, true, pod -> pod.templateId(), true, Optional.empty());
  }

  private Observed pod(
      String node,
      boolean deleting,
      Function<AgentPod, String> mark,
      boolean ready,
      Optional<String> complaint) {
    pods.replaceAll(
        pod ->
            pod.node().equals(node)
                ? new AgentPod(
                    pod.name(),
                    node,
                    pod.address(),
                    pod.ports(),
                    true,
                    pod.uid(),
                    deleting,
                    mark.apply(pod),
                    ready,
                    0,
                    complaint)
                : pod);
    return this;
  }

  public Observed withoutPod(String node) {
    pods.removeIf(pod -> pod.node().equals(node));
    return this;
  }

  /** Kubernetes reports the node as not ready. */
  public Observed down(String node) {
    nodes.replaceAll(
        there ->
            there.name().equals(node)
                ? new ClusterNode(
                    node, there.address(), there.labels(), there.taints(), false, true)
                : there);
    return this;
  }

  /** All agents that answer have done so since then. */
  public Observed answeringSince(Instant since) {
    reports.replaceAll(
        report ->
            report.answers()
                ? new AgentReport(report.agent(), true, since, null, report.view())
                : report);
    return this;
  }

  /** Adds a path that agents report as blocked. */
  public Observed path(BlockedPath path) {
    paths.add(path);
    return this;
  }

  /** Adds a failed command. The first word of the message is the name of the agent. */
  public Observed cannot(String message) {
    failures.add(
        new AgentCommandExecutor.Failure(
            message.split(" ")[0], message, EncryptionMismatch.of(message)));
    return this;
  }

  /** What the members report about their keys. */
  public Observed keys(KeyringObservation observation) {
    this.observation = observation;
    return this;
  }

  private KeyringState keys() {
    var goal = Step.ENCRYPTED;
    return credentials
        .problem()
        .map(problem -> KeyringState.failed(goal, problem))
        .or(
            () ->
                credentials
                    .keyring()
                    .map(
                        keyring ->
                            KeyringState.of(
                                goal,
                                new KeyringSecret.StoredKeyring(
                                    new KeyringContent(
                                        EncryptionStage.at(Step.ENCRYPTED, SampleMembers.NOON),
                                        Optional.of(
                                            ManagedKeyring.first(keyring, "", SampleMembers.NOON))),
                                    "1",
                                    SampleMembers.NOON,
                                    true))))
        .orElse(KeyringState.none(goal));
  }

  public Observed stranger(HasMetadata object) {
    strangers.add(object);
    return this;
  }

  public Observed clash(Problem problem) {
    portClash = Optional.of(problem);
    return this;
  }

  public Observed with(AgentCredentials credentials) {
    this.credentials = credentials;
    return this;
  }

  public Observed template(PodTemplateRevision template) {
    this.template = template;
    return this;
  }

  /** Whether the agents' disagreements have lasted for a while. */
  public Observed disputesLast(boolean last) {
    disputesLast = last;
    return this;
  }

  public Observed watchedFor(int seconds) {
    watchedSince = SampleMembers.NOON.minusSeconds(seconds);
    return this;
  }

  public Observed known(ObservedMember... members) {
    known = List.of(members);
    return this;
  }

  public ObservedState now() {
    var agents =
        AgentInventory.of(
            AgentNodes.of(cluster.getSpec(), List.copyOf(nodes), pods), AgentReports.of(reports));
    var members = MemberList.of(known);
    return ObservedStateBuilder.builder()
        .cluster(cluster)
        .now(SampleMembers.NOON)
        .watchedSince(watchedSince)
        .agents(agents)
        .template(template)
        .disputed(disputesLast ? agents.view().disputed() : new TreeSet<>())
        .commandFailures(List.copyOf(failures))
        .scriptProblems(new TreeMap<>())
        .blockedPaths(List.copyOf(paths))
        .credentials(credentials)
        .keys(keys())
        .encryptionAcknowledgements(new EncryptionAcknowledgements(new TreeMap<>(), List.of()))
        .keyringObservation(observation)
        .certificates(new CertificateState(SampleMembers.CERTIFICATES, "1", Optional.empty()))
        .conflictingObjects(strangers)
        .rejectedWrite(Optional.empty())
        .portConflict(portClash)
        .hostPortConflicts(new TreeMap<>())
        .seeds(agents.nodes().seeds().choose(cluster, members))
        .knownMembers(members)
        .build();
  }

  private static AgentEndpoint agent(String name) {
    return new AgentEndpoint(name, name + ":7373", "uid-" + name, true);
  }
}
