package io.kserf.operator.cluster.encryption;

import com.fasterxml.jackson.databind.JsonNode;
import io.kserf.operator.common.util.Digest;
import io.kserf.operator.kubernetes.Json;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * The keys that encrypt gossip, in the format of Serf's keyring file.
 *
 * @param keys the keys in base64, primary key first; never empty
 */
public record GossipKeyring(List<String> keys) {
  /** The key of a Secret that holds a keyring, and the name of the agents' file. */
  public static final String FILE = "keyring.json";

  /** The key lengths of AES-128, AES-192 and AES-256. */
  private static final Set<Integer> KEY_BYTES = Set.of(16, 24, 32);

  private static final int NEW_KEY_BYTES = 32;

  /**
   * The maximum number of keys that are read. A member reports its keys in 1,024 bytes, which fits
   * about 20, and it holds both old and new keys during a rotation.
   */
  public static final int MAX_KEYS = 32;

  /** The maximum number of keys in a user's Secret. */
  public static final int MAX_USER_KEYS = 8;

  public GossipKeyring {
    keys = List.copyOf(keys);
    if (keys.isEmpty()) {
      throw new IllegalArgumentException("a keyring has a primary key");
    }
  }

  /**
   * @param random must be cryptographically secure
   */
  public static GossipKeyring generate(Random random) {
    var key = new byte[NEW_KEY_BYTES];
    random.nextBytes(key);
    return new GossipKeyring(List.of(Base64.getEncoder().encodeToString(key)));
  }

  /** Empty if the text is not a keyring file. Gives no reason, as the text may contain secrets. */
  public static Optional<GossipKeyring> parse(String text) {
    return Json.read(text)
        .filter(JsonNode::isArray)
        .filter(list -> !list.isEmpty() && list.size() <= MAX_KEYS)
        .filter(list -> list.valueStream().allMatch(key -> key.isTextual() && isKey(key.asText())))
        .map(list -> list.valueStream().map(JsonNode::asText).toList())
        .map(GossipKeyring::new);
  }

  /**
   * Restores a cluster's keyring from the keys that its members still hold.
   *
   * @param primary fingerprint of the primary key
   * @return empty if none of the keys is the primary one
   */
  public static Optional<GossipKeyring> recover(Collection<String> keys, String primary) {
    return keys.stream()
        .filter(key -> fingerprint(key).equals(primary))
        .findFirst()
        .map(first -> new GossipKeyring(List.of(first)).plus(new TreeSet<>(keys)));
  }

  public String primary() {
    return keys.getFirst();
  }

  /** The keys that only this keyring has. */
  public List<String> keysNotIn(GossipKeyring other) {
    return keys.stream().filter(key -> !other.keys.contains(key)).toList();
  }

  /** Returns this keyring with the given keys appended. */
  public GossipKeyring plus(Collection<String> more) {
    return new GossipKeyring(Stream.concat(keys.stream(), more.stream()).distinct().toList());
  }

  /** The same keys, starting with those of the other keyring in its order. */
  public GossipKeyring startingWith(GossipKeyring other) {
    return other.plus(keys);
  }

  /** Returns the keys that have these fingerprints, in the order of the fingerprints. */
  public Optional<GossipKeyring> select(List<String> fingerprints) {
    var chosen =
        fingerprints.stream()
            .flatMap(wanted -> keys.stream().filter(key -> fingerprint(key).equals(wanted)))
            .toList();
    return chosen.isEmpty() ? Optional.empty() : Optional.of(new GossipKeyring(chosen));
  }

  public List<String> fingerprints() {
    return keys.stream().map(GossipKeyring::fingerprint).toList();
  }

  public String toJson() {
    return Json.write(keys);
  }

  /** Identifies the primary key without showing it. */
  public String fingerprint() {
    return fingerprint(keys.getFirst());
  }

  public static String fingerprint(String key) {
    return "sha256:" + Digest.of(Base64.getDecoder().decode(key));
  }

  public static boolean isKey(String text) {
    try {
      return KEY_BYTES.contains(Base64.getDecoder().decode(text).length);
    } catch (IllegalArgumentException e) {
      return false;
    }
  }

  @Override
  public String toString() {
    return "Keyring[" + fingerprint() + ", " + keys.size() + " keys hidden]";
  }
}
