package io.kserf.operator.cluster.encryption;

import io.kserf.operator.agents.FakeKeys;
import io.kserf.operator.agents.KeyOperation;
import io.kserf.operator.agents.KeyOperationResult;
import io.kserf.operator.agents.KeyringObservation;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Simulates a cluster whose keys an operator changes, with faults: the operator dies between any
 * two steps, members restart with their kubelet's version of the Secret, fail and come back, refuse
 * operations, and responses are lost. The seed determines the whole run.
 */
final class KeySimulation {
  private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");
  static final Duration MOUNT_DELAY = Duration.ofMinutes(2);

  private static final int MEMBERS = 5;

  private final Random random;
  private final List<Member> members = new ArrayList<>();
  private final List<Version> secret = new ArrayList<>();
  private final Deque<Member> recipients = new ArrayDeque<>();
  private Instant now = NOON;
  private GossipKeyring usersKeys;
  private String request = "";
  private boolean isManaged;
  private KeyringObservation observation = unknown();
  private Optional<KeyOperation> next = Optional.empty();
  private Optional<KeyOperation> underWay = Optional.empty();
  private TreeMap<String, String> errors = new TreeMap<>();
  private int sent;
  private Instant sendTime = NOON;
  private int answered;
  private Instant changed = NOON;
  private boolean troubled = true;
  private int keysMade;

  KeySimulation(long seed) {
    random = new Random(seed);
    isManaged = random.nextBoolean();
    usersKeys = new GossipKeyring(List.of(newKey()));
    secret.add(new Version(now, ManagedKeyring.first(usersKeys, "", now)));
    for (int i = 0; i < MEMBERS; i++) {
      // The last one is a machine outside Kubernetes.
      members.add(new Member("m" + i, i == MEMBERS - 1, new ArrayList<>(usersKeys.keys())));
    }
    now = now.plus(Duration.ofHours(1));
  }

  private record Version(Instant at, ManagedKeyring managed) {}

  private static final class Member {
    private final String name;
    private final boolean external;
    private List<String> ring;
    private boolean up = true;
    private boolean refuses;

    Member(String name, boolean external, List<String> ring) {
      this.name = name;
      this.external = external;
      this.ring = ring;
    }

    Optional<String> carryOut(KeyOperation operation) {
      return refuses ? Optional.of("refused") : FakeKeys.execute(operation, ring);
    }
  }

  /** A random fault, or a step of the operator. */
  void step() {
    switch (random.nextInt(14)) {
      case 0 -> operatorDies();
      case 1 -> restart(some(member -> !member.external && member.up));
      case 2 -> some(member -> !member.external).ifPresent(this::fails);
      case 3 -> some(member -> member.external).ifPresent(this::fails);
      case 4 -> comeBack();
      case 5 -> some(member -> true).ifPresent(member -> member.refuses = random.nextInt(6) == 0);
      case 6 -> requestChange();
      default -> work();
    }
  }

  /** Ends all faults, requests a rotation as a user would, and lets the operator finish. */
  void settle() {
    troubled = false;
    members.forEach(member -> member.refuses = false);
    members.stream().filter(member -> !member.up).forEach(this::wakes);
    request = "again";
    for (int i = 0; i < 400; i++) {
      work();
    }
  }

  private void comeBack() {
    some(member -> !member.up).ifPresent(this::wakes);
  }

  private void wakes(Member member) {
    if (!member.external) {
      member.ring = new ArrayList<>(mounted().keys());
    }
    changed = member.up ? changed : now;
    member.up = true;
  }

  private void fails(Member member) {
    changed = member.up ? now : changed;
    member.up = false;
  }

  private void restart(Optional<Member> one) {
    one.ifPresent(this::wakes);
  }

  /**
   * Some kubelet's version of the Secret: any that was current within the last {@link
   * #MOUNT_DELAY}.
   */
  private GossipKeyring mounted() {
    var from = now.minus(MOUNT_DELAY);
    var possible = new ArrayList<GossipKeyring>();
    for (int i = 0; i < secret.size(); i++) {
      var until = i + 1 < secret.size() ? secret.get(i + 1).at() : Instant.MAX;
      if (until.isAfter(from)) {
        possible.add(secret.get(i).managed().keyring());
      }
    }
    return troubled ? possible.get(random.nextInt(possible.size())) : possible.getLast();
  }

  private void operatorDies() {
    observation = unknown();
    next = Optional.empty();
    // An operation that some members have received spreads without the operator.
    if (random.nextBoolean()) {
      recipients.clear();
    }
    recipients.forEach(member -> underWay.ifPresent(member::carryOut));
    recipients.clear();
    underWay = Optional.empty();
  }

  private void requestChange() {
    if (random.nextInt(3) > 0) {
      return;
    }
    if (isManaged) {
      request = "r" + random.nextInt();
    } else {
      var keys = new ArrayList<>(usersKeys.keys());
      switch (random.nextInt(4)) {
        case 0 -> keys.add(newKey());
        case 1 -> keys.addFirst(newKey());
        case 2 -> keys.remove(keys.size() > 1 ? random.nextInt(keys.size()) : keys.size() - 1);
        default -> {
          keys.clear();
        }
      }
      if (keys.isEmpty()) {
        keys.add(newKey());
      }
      usersKeys = new GossipKeyring(keys.stream().limit(3).toList());
    }
  }

  /** Time passes, and the operator does one thing. */
  private void work() {
    now = now.plusSeconds(troubled ? 1 + random.nextInt(60) : 20);
    if (random.nextBoolean()) {
      reconcile();
    } else {
      sendOperation();
    }
  }

  private void reconcile() {
    var managed = store();
    var change =
        isManaged
            ? RotationTrigger.rotateGenerated(
                managed,
                Optional.empty(),
                request,
                NOON,
                now,
                () -> new GossipKeyring(List.of(newKey())))
            : RotationTrigger.followUserKeys(managed, usersKeys, request, now);
    var plan = plan();
    var write = change.or(plan::newKeyring);
    next = write.isPresent() ? Optional.empty() : plan.operation();
    if (troubled && random.nextInt(10) == 0) {
      operatorDies();
      return;
    }
    write.ifPresent(held -> secret.add(new Version(now, held)));
  }

  KeyringPlan plan() {
    return KeyringPlan.of(
        new KeyringPlan.Situation(
            store(),
            observation,
            up().size(),
            changed,
            members.stream()
                .filter(member -> member.external && !member.up)
                .map(member -> member.name)
                .toList(),
            now,
            MOUNT_DELAY,
            Duration.ofMinutes(10)));
  }

  /** An operation reaches one member after another, while other things happen. */
  private void sendOperation() {
    if (underWay.isEmpty()) {
      underWay = next;
      next = Optional.empty();
      recipients.addAll(up());
      sent = recipients.size();
      sendTime = now;
      answered = 0;
      errors = new TreeMap<>();
    }
    if (underWay.isPresent()) {
      int count = troubled ? 1 + random.nextInt(MEMBERS) : MEMBERS;
      for (int i = 0; i < count && !recipients.isEmpty(); i++) {
        deliver(recipients.poll(), underWay.get());
      }
      if (!recipients.isEmpty()) {
        return;
      }
      observation =
          observation.withOutcome(
              new KeyringObservation.Outcome(
                  underWay.get(),
                  new KeyOperationResult(
                      sendTime,
                      sent,
                      answered,
                      errors.size(),
                      new TreeMap<>(),
                      new TreeMap<>(),
                      errors)));
      underWay = Optional.empty();
    }
    recipients.clear();
    observation = observation.withKeyUsage(keyUsage());
  }

  private void deliver(Member member, KeyOperation operation) {
    if (!member.up || isLost()) {
      return;
    }
    var words = member.carryOut(operation);
    if (isLost()) {
      return;
    }
    answered++;
    words.ifPresent(error -> errors.put(member.name, error));
  }

  private KeyOperationResult keyUsage() {
    var holders = new TreeMap<String, Integer>();
    var users = new TreeMap<String, Integer>();
    int responses = 0;
    for (var member : up()) {
      if (!isLost()) {
        responses++;
        member.ring.forEach(key -> holders.merge(key, 1, Integer::sum));
        users.merge(member.ring.getFirst(), 1, Integer::sum);
      }
    }
    return new KeyOperationResult(now, up().size(), responses, 0, holders, users, new TreeMap<>());
  }

  private boolean isLost() {
    return troubled && random.nextInt(12) == 0;
  }

  /** Two members of which one cannot read the other's gossip, and why; empty if there are none. */
  String flaw() {
    for (var one : up()) {
      for (var other : up()) {
        if (!other.ring.contains(one.ring.getFirst())) {
          return "%s cannot read what %s sends: %s, %s; %s"
              .formatted(other.name, one.name, other.ring, one.ring, store());
        }
      }
    }
    return "";
  }

  /** Whether all members have the wanted keys and no others. */
  boolean isDone() {
    var wanted = isManaged ? store().keyring() : usersKeys;
    return up().size() == members.size()
        && up().stream()
            .allMatch(
                member ->
                    member.ring.getFirst().equals(wanted.primary())
                        && member.ring.size() == wanted.keys().size()
                        && member.ring.containsAll(wanted.keys()));
  }

  ManagedKeyring store() {
    return secret.getLast().managed();
  }

  private List<Member> up() {
    return members.stream().filter(member -> member.up).toList();
  }

  private Optional<Member> some(Predicate<Member> kind) {
    var all = members.stream().filter(kind).toList();
    return all.isEmpty() ? Optional.empty() : Optional.of(all.get(random.nextInt(all.size())));
  }

  private String newKey() {
    return java.util.Base64.getEncoder()
        .encodeToString(
            "key %012d".formatted(keysMade++).getBytes(java.nio.charset.StandardCharsets.UTF_8));
  }

  private KeyringObservation unknown() {
    return KeyringObservation.unknown(now, "the operator has just started");
  }
}
