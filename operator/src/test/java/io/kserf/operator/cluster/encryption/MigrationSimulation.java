package io.kserf.operator.cluster.encryption;

import io.kserf.api.v1alpha1.cluster.EncryptionStatus.Step;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Simulates a cluster whose encryption is turned on and off, with faults: the operator dies between
 * any two steps, agents restart with their kubelet's version of the Secret or do not answer for a
 * while, and the goal changes. The seed determines the whole run.
 */
final class MigrationSimulation {
  private static final Duration MOUNT_DELAY = Duration.ofMinutes(2);
  private static final int AGENTS = 4;

  private final Random random;
  private final List<Agent> agents = new ArrayList<>();
  private final List<Version> secret = new ArrayList<>();
  private final TreeMap<String, Instant> confirmed = new TreeMap<>();
  private Instant now = Instant.parse("2026-01-01T12:00:00Z");
  private Step goal;
  private boolean troubled = true;
  private boolean delivering;
  private int keysMade;

  MigrationSimulation(long seed) {
    random = new Random(seed);
    goal = random.nextBoolean() ? Step.CLEAR : Step.ENCRYPTED;
    var first =
        new KeyringContent(
            EncryptionStage.at(goal, now),
            goal == Step.CLEAR ? Optional.empty() : Optional.of(newKeys()));
    secret.add(new Version(now, first));
    for (int i = 0; i < AGENTS; i++) {
      agents.add(new Agent("a" + i, first));
    }
    now = now.plus(Duration.ofHours(1));
  }

  private record Version(Instant at, KeyringContent content) {}

  private static final class Agent {
    private final String name;
    private KeyringContent content;
    private boolean unreachable;

    Agent(String name, KeyringContent content) {
      this.name = name;
      this.content = content;
    }

    boolean understands(Agent other) {
      boolean encrypted = !other.content.stage().sendsClear();
      return encrypted
          ? content.agentKeys().contains(other.content.agentKeys().getFirst())
          : content.agentKeys().isEmpty() || content.stage().acceptsClear();
    }
  }

  /** A random fault, or a step of the operator. */
  void step() {
    switch (random.nextInt(12)) {
      case 0 -> operatorDies();
      case 1 -> restart(some());
      case 2 -> some().unreachable = random.nextInt(3) == 0;
      case 3 -> goal = random.nextInt(4) == 0 ? other(goal) : goal;
      default -> work();
    }
  }

  /** Ends all faults, and lets the operator finish. */
  void settle() {
    troubled = false;
    agents.forEach(agent -> agent.unreachable = false);
    for (int i = 0; i < 200; i++) {
      work();
    }
  }

  private static Step other(Step goal) {
    return goal == Step.CLEAR ? Step.ENCRYPTED : Step.CLEAR;
  }

  private void operatorDies() {
    confirmed.clear();
    delivering = false;
  }

  /** With any version of the Secret that was current within the last {@link #MOUNT_DELAY}. */
  private void restart(Agent agent) {
    var from = now.minus(MOUNT_DELAY);
    var possible = new ArrayList<KeyringContent>();
    for (int i = 0; i < secret.size(); i++) {
      var until = i + 1 < secret.size() ? secret.get(i + 1).at() : Instant.MAX;
      if (until.isAfter(from)) {
        possible.add(secret.get(i).content());
      }
    }
    agent.content = possible.get(random.nextInt(possible.size()));
  }

  private void work() {
    now = now.plusSeconds(troubled ? 1 + random.nextInt(60) : 20);
    if (random.nextBoolean()) {
      reconcile();
    } else if (delivering) {
      deliver();
    }
  }

  private void reconcile() {
    var plan = plan();
    delivering = plan.map(MigrationPlan::sendToAgents).orElse(false);
    if (troubled && random.nextInt(10) == 0) {
      operatorDies();
      return;
    }
    plan.flatMap(MigrationPlan::newContent)
        .ifPresent(
            next -> {
              secret.add(new Version(now, next));
              // The confirmations were for the previous version of the Secret.
              confirmed.clear();
            });
  }

  private Optional<MigrationPlan> plan() {
    var names = new TreeSet<String>();
    agents.forEach(agent -> names.add(agent.name));
    return MigrationPlan.of(
        new MigrationPlan.Situation(
            current(),
            goal,
            Optional.of(newKeys()),
            names,
            confirmed,
            List.of(),
            List.of(),
            false,
            now,
            MOUNT_DELAY));
  }

  /** Some agents receive the current encryption settings, each at its own time. */
  private void deliver() {
    for (var agent : agents) {
      if (!agent.unreachable && (!troubled || random.nextInt(3) > 0)) {
        agent.content = current();
        confirmed.put(agent.name, now);
      }
    }
  }

  /** Two agents of which one cannot read the other's gossip; empty if there are none. */
  String flaw() {
    for (var one : agents) {
      for (var other : agents) {
        if (!one.understands(other)) {
          return "%s at %s does not understand %s at %s; Secret: %s"
              .formatted(
                  one.name,
                  one.content.stage().step(),
                  other.name,
                  other.content.stage().step(),
                  current().stage());
        }
      }
    }
    return "";
  }

  /** Whether all agents have reached the goal, with the same keys. */
  boolean isDone() {
    return agents.stream()
        .allMatch(
            agent ->
                agent.content.stage().step() == goal
                    && current().stage().settled()
                    && agent.content.agentKeys().equals(current().agentKeys()));
  }

  private KeyringContent current() {
    return secret.getLast().content();
  }

  private Agent some() {
    return agents.get(random.nextInt(agents.size()));
  }

  private ManagedKeyring newKeys() {
    var key =
        java.util.Base64.getEncoder()
            .encodeToString(
                "key %012d"
                    .formatted(keysMade++)
                    .getBytes(java.nio.charset.StandardCharsets.UTF_8));
    return ManagedKeyring.first(new GossipKeyring(List.of(key)), "", now);
  }
}
