package io.kserf.benchmarks;

import io.kserf.swim.table.Identities;
import io.kserf.swim.table.Identity;
import java.lang.ref.Reference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Measures how much heap an agent uses for the members that it knows. The agents receive the
 * members by push/pull, as real agents do. After a full garbage collection, the live heap is
 * divided by the number of agents. The result includes everything except sockets, which these
 * agents do not have.
 */
final class AgentFootprint {
  private static final int STEPS = 13;

  /** Measurements that cover a long virtual time use a cluster that is smaller by this factor. */
  private static final int FEWER = 5;

  private static final Duration TOMBSTONES = Duration.ofHours(25);
  private static final double MEGA = 1e6;

  private final int agents;
  private final int members;
  private final int most;
  private final int few;
  private final int step;
  private final ManyPeers peers = new ManyPeers();
  private final byte[] allMembers;
  private final Map<Identity, Identity> known = new HashMap<>();
  private final Identities shared = identity -> known.computeIfAbsent(identity, first -> first);

  /**
   * Heap sizes in bytes.
   *
   * @param alone an agent that does not share its identities
   * @param idle an agent that knows no other member
   * @param perMember the cost of each additional member, excluding the shared identity
   * @param worstPerMember the cost of each member just after the tables have grown
   * @param coordinate the additional cost of a member that has answered a ping
   * @param reaped an agent one day after all members but one have left and been reaped
   */
  record Bytes(
      double alone,
      double idle,
      double perMember,
      double worstPerMember,
      double coordinate,
      double reaped) {
    /** Returns the size of one identity, which all agents share. */
    double identity(int members) {
      return (alone - idle) / members - perMember;
    }
  }

  /**
   * @param agents the number of agents that know all members, at least 1
   * @param members the initial number of members, which later grows by one eighth
   */
  AgentFootprint(int agents, int members) {
    this.agents = agents;
    this.members = members;
    this.step = members / 100;
    this.most = members + STEPS * step;
    this.few = members / FEWER;
    this.allMembers = peers.pushPull(0, members);
    // Load all classes and their static data before measuring, including the classes for probes.
    var first = new MeasuredMember(0, Identities.unshared(), true);
    first.receive(peers.pushPull(0, step));
    first.passTime(Duration.ofSeconds(2L * step));
  }

  Bytes measure() {
    double alone = measureAlone();
    double coordinate = measureCoordinates();
    double reaped = measureReaped();
    // This agent keeps the identities of all members that the others will receive.
    var first = new MeasuredMember(1, shared, false);
    first.receive(peers.pushPull(0, most));
    long before = LiveHeap.usedBytes();
    List<MeasuredMember> others = new ArrayList<>();
    for (int i = 0; i < agents; i++) {
      others.add(new MeasuredMember(i, shared, false));
    }
    double idle = (double) (LiveHeap.usedBytes() - before) / agents;
    others.forEach(agent -> agent.receive(allMembers));
    double perMember = perMember(before, idle, members);
    double worst = perMember;
    for (int size = members; size < most; size += step) {
      byte[] more = peers.pushPull(size, size + step);
      others.forEach(agent -> agent.receive(more));
      worst = Math.max(worst, perMember(before, idle, size + step));
    }
    others.forEach(agent -> requireKnown(agent, most));
    Reference.reachabilityFence(first);
    return new Bytes(alone, idle, perMember, worst, coordinate, reaped);
  }

  private double perMember(long before, double idle, int size) {
    return ((double) (LiveHeap.usedBytes() - before) / agents - idle) / size;
  }

  private double measureAlone() {
    long before = LiveHeap.usedBytes();
    var agent = new MeasuredMember(1, Identities.unshared(), false);
    agent.receive(allMembers);
    long after = LiveHeap.usedBytes();
    requireKnown(agent, members);
    return after - before;
  }

  /** Lets an agent probe all members, and then lose all but one, to which it can still gossip. */
  private double measureReaped() {
    long before = LiveHeap.usedBytes();
    var agent = new MeasuredMember(1, Identities.unshared(), true);
    agent.receive(peers.pushPull(0, few));
    agent.passTime(Duration.ofSeconds(few));
    agent.receive(peers.pushPullOfLeft(1, few));
    agent.passTime(TOMBSTONES);
    long after = LiveHeap.usedBytes();
    if (agent.members() != 2) {
      throw new IllegalStateException(agent.members() + " members are there instead of two");
    }
    return after - before;
  }

  /** Compares an agent's heap before and after it has probed every member once. */
  private double measureCoordinates() {
    var agent = new MeasuredMember(1, Identities.unshared(), true);
    agent.receive(peers.pushPull(0, few));
    int knownBefore = coordinates(agent);
    long before = LiveHeap.usedBytes();
    agent.passTime(Duration.ofSeconds(few));
    long after = LiveHeap.usedBytes();
    return (double) (after - before) / (coordinates(agent) - knownBefore);
  }

  private int coordinates(MeasuredMember agent) {
    int count = 0;
    for (int number = 0; number < few; number++) {
      count += agent.hasCoordinateOf(ManyPeers.name(number)) ? 1 : 0;
    }
    return count;
  }

  /** Creates all agents in this JVM, and prints how much heap they use together. */
  void fill(Consumer<String> out) {
    long before = LiveHeap.usedBytes();
    List<MeasuredMember> all = new ArrayList<>();
    for (int i = 0; i < agents; i++) {
      var agent = new MeasuredMember(i, shared, false);
      agent.receive(allMembers);
      all.add(agent);
    }
    long used = LiveHeap.usedBytes() - before;
    all.forEach(agent -> requireKnown(agent, members));
    out.accept(
        line(
            "%,d agents that know %,d members each: %,.0f MB, %.1f bytes for each pair",
            agents, members, used / MEGA, (double) used / agents / members));
  }

  private static void requireKnown(MeasuredMember agent, int others) {
    if (agent.aliveMembers() != others + 1) {
      throw new IllegalStateException(
          "an agent knows %d members instead of %d".formatted(agent.aliveMembers(), others + 1));
    }
  }

  void print(Consumer<String> out) {
    Bytes bytes = measure();
    out.accept(line("%-58s %,12.0f B", "an agent that knows no other member", bytes.idle()));
    out.accept(
        line("%-58s %,12.0f B", "one that knows " + members + " members, alone", bytes.alone()));
    out.accept(
        line("%-58s %,12.1f B", "a member's identity, once in a JVM", bytes.identity(members)));
    out.accept(
        line("%-58s %,12.1f B", "a member that an agent knows, beyond that", bytes.perMember()));
    out.accept(
        line("%-58s %,12.1f B", "the same where tables have just grown", bytes.worstPerMember()));
    out.accept(line("%-58s %,12.1f B", "its coordinate, once it has answered", bytes.coordinate()));
    out.accept(
        line(
            "%-58s %,12.0f B",
            "the agent when all but one have left and are reaped", bytes.reaped()));
  }

  private static String line(String format, Object... values) {
    return String.format(Locale.ROOT, format, values);
  }
}
