package io.kserf.operator.agents;

import io.kserf.api.v1alpha1.cluster.EncryptionStatus.Step;
import io.kserf.rpc.protocol.RpcEncoder;
import io.kserf.rpc.protocol.RpcRequest;
import io.kserf.rpc.protocol.RpcResponse;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The keyrings of the members of one cluster. As in Serf, all members execute a key request that
 * one receives.
 */
public final class FakeKeys {
  private final Map<String, List<String>> rings = new TreeMap<>(); // guarded by this
  private final Map<String, String> refusals = new HashMap<>(); // guarded by this
  private final Map<String, Step> steps = new HashMap<>(); // guarded by this
  private final Set<String> changed = new TreeSet<>(); // guarded by this
  private final List<String> flaws = new ArrayList<>(); // guarded by this

  /** A member has started with these keys, the primary first, or without any. */
  public synchronized void start(String member, List<String> keys) {
    rings.put(member, new ArrayList<>(keys));
    steps.put(member, keys.isEmpty() ? Step.CLEAR : Step.ENCRYPTED);
    changed.add(member);
  }

  public synchronized List<String> of(String member) {
    return List.copyOf(rings.getOrDefault(member, List.of()));
  }

  /**
   * Makes the member reject changes with this message. An empty message makes it accept them again.
   */
  public synchronized void refuses(String member, String words) {
    refusals.put(member, words);
  }

  /** Changes one member only. Returns its message if it refuses; otherwise an empty text. */
  synchronized String setEncryption(String member, RpcRequest.SetEncryption set) {
    var refusal = refusals.getOrDefault(member, "");
    if (refusal.isEmpty()) {
      rings.put(member, new ArrayList<>(set.keys()));
      steps.put(member, stepOf(set));
      changed.add(member);
      checkChangedMembers();
    }
    return refusal;
  }

  private static Step stepOf(RpcRequest.SetEncryption set) {
    if (set.keys().isEmpty()) {
      return Step.CLEAR;
    }
    return set.sendClear()
        ? Step.ACCEPTS_BOTH
        : set.acceptClear() ? Step.SENDS_ENCRYPTED : Step.ENCRYPTED;
  }

  /**
   * Runs after each change of each member. Members that have not changed understand each other as
   * before.
   */
  private void checkChangedMembers() {
    for (var one : changed) {
      for (var other : rings.keySet()) {
        compare(one, other);
        compare(other, one);
      }
    }
    changed.clear();
  }

  private void compare(String one, String other) {
    if (!understands(one, other)) {
      flaws.add(
          "%s at %s does not understand %s at %s".formatted(one, step(one), other, step(other)));
    }
  }

  private boolean understands(String one, String other) {
    boolean encrypted = step(other) == Step.SENDS_ENCRYPTED || step(other) == Step.ENCRYPTED;
    return encrypted
        ? rings.get(one).contains(rings.get(other).getFirst())
        : step(one) != Step.ENCRYPTED;
  }

  /** The member's step in the migration between unencrypted and encrypted gossip. */
  public synchronized Step step(String member) {
    return steps.get(member);
  }

  /** Pairs of members that did not understand each other at some time. */
  public synchronized List<String> flaws() {
    return List.copyOf(flaws);
  }

  /**
   * Executes an operation on the keyring of one member, as Serf does.
   *
   * @return why that is impossible; empty if it is done
   */
  public static Optional<String> execute(KeyOperation operation, List<String> ring) {
    var key = operation.key();
    switch (operation.type()) {
      case INSTALL -> {
        if (!ring.contains(key)) {
          ring.add(key);
        }
      }
      case USE -> {
        if (!ring.remove(key)) {
          return Optional.of("requested key is not in the keyring");
        }
        ring.addFirst(key);
      }
      case REMOVE -> {
        if (ring.getFirst().equals(key)) {
          return Optional.of("removing the primary key is not allowed");
        }
        ring.remove(key);
      }
    }
    return Optional.empty();
  }

  synchronized RpcResponse.Keys list() {
    var holders = new HashMap<String, Integer>();
    var users = new HashMap<String, Integer>();
    for (var ring : rings.values()) {
      ring.forEach(key -> holders.merge(key, 1, Integer::sum));
      ring.stream().limit(1).forEach(key -> users.merge(key, 1, Integer::sum));
    }
    return new RpcResponse.Keys(holders, users, Map.of(), 0, rings.size(), rings.size());
  }

  /** Executes an operation on all members. */
  synchronized RpcResponse.Keys execute(KeyOperation operation) {
    var words = new HashMap<String, String>();
    rings.forEach(
        (member, ring) -> {
          var refusal = refusals.getOrDefault(member, "");
          var problem = refusal.isEmpty() ? execute(operation, ring) : Optional.of(refusal);
          problem.ifPresent(text -> words.put(member, text));
          if (problem.isEmpty()) {
            changed.add(member);
            checkChangedMembers();
          }
        });
    return new RpcResponse.Keys(null, Map.of(), words, words.size(), rings.size(), rings.size());
  }

  /** Encodes the outcome of a key operation as an agent does. */
  static byte[] response(long seq, RpcResponse.Keys outcome) {
    var error =
        outcome.numErr() == 0
            ? ""
            : "%d/%d nodes reported failure".formatted(outcome.numErr(), outcome.numNodes());
    return RpcEncoder.response(seq, error, outcome);
  }
}
