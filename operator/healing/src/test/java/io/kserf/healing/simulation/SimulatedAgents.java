package io.kserf.healing.simulation;

import io.kserf.api.v1alpha1.members.ObservedFailureCause;
import io.kserf.api.v1alpha1.members.ObservedMemberStatus;
import io.kserf.operator.common.agents.AgentEndpoint;
import io.kserf.operator.common.agents.AgentReport;
import io.kserf.operator.common.agents.AgentReports;
import io.kserf.operator.common.agents.AgentTimeouts;
import io.kserf.operator.common.agents.AgentView;
import io.kserf.operator.common.agents.MemberObservation;
import io.kserf.operator.common.agents.ObserverSelection;
import io.kserf.operator.common.agents.PortProbeResult;
import io.kserf.rpc.protocol.RpcAddressProbe;
import io.kserf.rpc.protocol.RpcPortProbe;
import io.kserf.serf.FailureCause;
import io.kserf.serf.SerfMember;
import io.kserf.simulation.VirtualHost;
import io.kserf.swim.Address;
import io.kserf.swim.runtime.Timers.ScheduledTask;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The operator's connections to the agents, and their port probes. It does with timers what {@code
 * AgentConnections}, {@code NodePortProber} and the agent's {@code PortProber} do with threads, and
 * has the same timeouts. Every port counts as having answered before.
 */
final class SimulatedAgents {
  private static final AgentTimeouts TIMEOUTS = AgentTimeouts.DEFAULT;
  private static final Duration PROBE_WAIT = Duration.ofMillis(800);
  private static final Duration PROBE_PATIENCE = Duration.ofSeconds(10);
  private static final Duration LATE_ANSWER_MARGIN = Duration.ofSeconds(1);
  private static final Duration PROBE_REQUEST_TIMEOUT = Duration.ofMillis(1500);
  private static final Duration ADDRESS_PROBE_TIMEOUT = Duration.ofSeconds(3);

  private final SimulatedCluster cluster;
  private final SimulatedProcess operator;
  private final Address address;
  private final Runnable changed;
  private final Map<SimulatedMachine, Connection> connections = new LinkedHashMap<>();

  private AgentReports reports = AgentReports.NONE;

  SimulatedAgents(
      SimulatedCluster cluster, VirtualHost<SimulatedProcess> operatorHost, Runnable changed) {
    this.cluster = cluster;
    operator = operatorHost.process();
    address = operatorHost.address();
    this.changed = changed;
    followNodes();
  }

  /** Connects to the agents of new Nodes, and forgets those of deleted Nodes. */
  void followNodes() {
    var machines = Set.copyOf(cluster.machines.values());
    if (!machines.equals(connections.keySet())) {
      connections.keySet().retainAll(machines);
      cluster
          .machines
          .values()
          .forEach(machine -> connections.computeIfAbsent(machine, Connection::new));
      reports = AgentReports.of(connections.values().stream().map(it -> it.report).toList());
      chooseObservers();
    }
  }

  AgentReports reports() {
    return reports;
  }

  void verifyAlive(Collection<String> nodes) {
    connections.values().stream()
        .filter(
            connection -> connection.report.answers() && nodes.contains(connection.machine.name))
        .forEach(Connection::verifyAlive);
  }

  void reconnect(String node) {
    Optional.ofNullable(cluster.machines.get(node))
        .map(connections::get)
        .ifPresent(Connection::wake);
  }

  void probe(List<String> nodes, Consumer<Map<String, PortProbeResult>> onResults) {
    var probers =
        connections.values().stream()
            .filter(connection -> connection.isObserver && !nodes.contains(connection.machine.name))
            .map(connection -> connection.machine)
            .toList();
    var names = probers.stream().map(prober -> prober.name).toList();
    var probes = new ArrayList<RpcPortProbe>();
    var finish =
        once(
            () -> onResults.accept(PortProbeResult.count(10250, nodes, probes, Set.copyOf(nodes))));
    operator.after(PROBE_REQUEST_TIMEOUT, finish);
    for (var prober : probers) {
      Consumer<RpcPortProbe> reply =
          probe ->
              prober
                  .hosts
                  .kubelet()
                  .process()
                  .push(
                      address,
                      PROBE_WAIT,
                      () -> {
                        probes.add(probe);
                        if (probes.size() == probers.size()) {
                          finish.run();
                        }
                      });
      operator.push(
          prober.hosts.kubelet().address(),
          PROBE_REQUEST_TIMEOUT,
          () -> probePorts(prober, PortProbeResult.targets(nodes, names, prober.name), reply));
    }
  }

  /** An agent probes the addresses of its own member list, whichever machine has them now. */
  private void probePorts(
      SimulatedMachine prober, List<String> nodes, Consumer<RpcPortProbe> reply) {
    if (!prober.hasAgent() || prober.isAgentFrozen()) {
      return;
    }
    var kernel = prober.hosts.kernel().process();
    var start = cluster.now();
    var members = membersOf(prober).filter(member -> nodes.contains(member.name())).toList();
    var answered = new HashSet<SerfMember>();
    var finish =
        once(
            () -> {
              prober.lateAnswers.values().removeIf(cluster.now()::isAfter);
              var names =
                  members.stream()
                      .collect(
                          Collectors.partitioningBy(
                              member ->
                                  answered.contains(member)
                                      || prober.lateAnswers.containsKey(member.address().ipText()),
                              Collectors.mapping(SerfMember::name, Collectors.toList())));
              reply.accept(
                  new RpcPortProbe(
                          names.getOrDefault(true, List.of()),
                          List.of(),
                          names.getOrDefault(false, List.of()))
                      .forRequest(nodes, members.stream().map(SerfMember::name).toList()));
            });
    kernel.after(PROBE_WAIT, finish);
    for (var member : members) {
      kernel.connect(
          member.address().withPort(1),
          PROBE_PATIENCE,
          () -> {
            answered.add(member);
            if (cluster.since(start).compareTo(PROBE_WAIT) > 0) {
              prober.lateAnswers.put(
                  member.address().ipText(),
                  cluster.now().plus(cluster.since(start)).plus(LATE_ANSWER_MARGIN));
            } else if (answered.size() == members.size()) {
              finish.run();
            }
          });
    }
  }

  void probeFrom(String agent, List<String> addresses, Consumer<Optional<RpcAddressProbe>> then) {
    var answer = new AtomicReference<RpcAddressProbe>();
    var finish = once(() -> then.accept(Optional.ofNullable(answer.get())));
    operator.after(ADDRESS_PROBE_TIMEOUT, finish);
    if (cluster.machines.get(agent) instanceof SimulatedMachine prober) {
      var rpc = prober.hosts.kubelet();
      Consumer<RpcAddressProbe> reply =
          probe ->
              rpc.process()
                  .push(
                      address,
                      ADDRESS_PROBE_TIMEOUT,
                      () -> {
                        answer.set(probe);
                        finish.run();
                      });
      operator.push(
          rpc.address(), ADDRESS_PROBE_TIMEOUT, () -> probeAddresses(prober, addresses, reply));
    }
  }

  private void probeAddresses(
      SimulatedMachine prober, List<String> addresses, Consumer<RpcAddressProbe> reply) {
    if (!prober.hasAgent() || prober.isAgentFrozen()) {
      return;
    }
    var kernel = prober.hosts.kernel().process();
    var start = cluster.now();
    var prompt = new ArrayList<String>();
    for (var target : addresses) {
      cluster
          .podNetwork
          .kernelBehind(target, prober)
          .ifPresent(
              to ->
                  kernel.connect(
                      to,
                      PROBE_PATIENCE,
                      () -> {
                        if (cluster.since(start).compareTo(PROBE_WAIT) > 0) {
                          prober.lateAnswers.put(
                              target,
                              cluster.now().plus(cluster.since(start)).plus(LATE_ANSWER_MARGIN));
                        } else {
                          prompt.add(target);
                        }
                      }));
    }
    kernel.after(
        PROBE_WAIT,
        () -> {
          prober.lateAnswers.values().removeIf(cluster.now()::isAfter);
          reply.accept(
              new RpcAddressProbe(
                  prompt, addresses.stream().filter(prober.lateAnswers::containsKey).toList()));
        });
  }

  private static Runnable once(Runnable task) {
    var hasRun = new AtomicBoolean();
    return () -> {
      if (!hasRun.getAndSet(true)) {
        task.run();
      }
    };
  }

  private static Stream<SerfMember> membersOf(SimulatedMachine machine) {
    return machine.hosts.agent().process().serf().members().stream();
  }

  /** An agent has seen a member change, or has exited, which closes its connections. */
  void onStreamEvent(SimulatedMachine agent) {
    if (connections.get(agent) instanceof Connection connection
        && (connection.isObserver || !agent.hasAgent())) {
      agent.hosts.kubelet().process().push(address, TIMEOUTS.call(), connection::wake);
    }
  }

  private void chooseObservers() {
    var chosen =
        ObserverSelection.choose(
            connections.values().stream().map(Connection::asCandidate).toList());
    for (var connection : connections.values()) {
      if (connection.isObserver != chosen.contains(connection.machine.name)) {
        connection.isObserver = !connection.isObserver;
        connection.wake();
      }
    }
  }

  private final class Connection {
    final SimulatedMachine machine;
    AgentReport report;
    boolean isObserver;
    private boolean isRequesting;
    private boolean isWoken;
    private boolean isVerifying;
    private Duration backoff = TIMEOUTS.backoffMin();
    private ScheduledTask next = operator.after(Duration.ZERO, this::request);

    Connection(SimulatedMachine machine) {
      this.machine = machine;
      report =
          new AgentReport(
              new AgentEndpoint(machine.name, machine.ip(), "", false),
              false,
              Instant.EPOCH,
              null,
              null);
    }

    ObserverSelection.Candidate asCandidate() {
      return new ObserverSelection.Candidate(
          machine.name, machine.zone, report.answers(), report.view() != null);
    }

    void wake() {
      if (!isWoken && !isRequesting) {
        requestIn(TIMEOUTS.debounce());
      }
      isWoken = true;
    }

    private void requestIn(Duration delay) {
      next.cancel();
      next = operator.after(delay, this::request);
    }

    private void request() {
      isWoken = false;
      isRequesting = true;
      call(
          TIMEOUTS.call(),
          isObserver,
          answer -> {
            isRequesting = false;
            requestIn(
                isWoken ? TIMEOUTS.debounce() : answer.answers() ? TIMEOUTS.refresh() : backoff);
            backoff =
                answer.answers()
                    ? TIMEOUTS.backoffMin()
                    : Collections.min(List.of(backoff.multipliedBy(2), TIMEOUTS.backoffMax()));
            update(answer);
          });
    }

    void verifyAlive() {
      if (!isVerifying) {
        isVerifying = true;
        call(
            TIMEOUTS.verifyAlive(),
            false,
            answer -> {
              isVerifying = false;
              if (!answer.answers()) {
                wake();
                update(answer);
              }
            });
      }
    }

    private void call(Duration timeout, boolean withView, Consumer<AgentReport> done) {
      var silent = new AgentReport(report.agent(), false, Instant.EPOCH, null, null);
      operator.call(
          machine.hosts.kubelet().address(),
          timeout,
          () ->
              !machine.hasAgent()
                  ? Optional.of(silent)
                  : machine.isAgentFrozen()
                      ? Optional.empty()
                      : Optional.of(
                          new AgentReport(
                              report.agent(), true, Instant.EPOCH, null, withView ? view() : null)),
          answer -> done.accept(answer.orElse(silent)));
    }

    private AgentView view() {
      return AgentView.of(
          machine.name,
          membersOf(machine)
              .map(
                  member ->
                      new MemberObservation(
                          member.name(),
                          member.address().toString(),
                          ObservedMemberStatus.valueOf(member.status().name()),
                          member.failureCause() == FailureCause.UNKNOWN
                              ? null
                              : ObservedFailureCause.valueOf(member.failureCause().name()),
                          Map.of(),
                          member.isUnreachable()))
              .toList());
    }

    private void update(AgentReport answer) {
      if (answer.equals(report)) {
        return;
      }
      report = answer;
      reports = connections.containsKey(machine) ? reports.with(machine.name, answer) : reports;
      chooseObservers();
      if (answer.view() instanceof AgentView view) {
        connections.values().stream()
            .filter(other -> !other.report.answers() && view.isAlive(other.machine.name))
            .forEach(Connection::wake);
      }
      changed.run();
    }
  }
}
