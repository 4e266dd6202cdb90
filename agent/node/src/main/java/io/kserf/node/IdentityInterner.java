package io.kserf.node;

import io.kserf.swim.table.Identities;
import io.kserf.swim.table.Identity;
import java.lang.ref.WeakReference;
import java.util.HashMap;
import java.util.Map;

/**
 * Shares the names, addresses and tags of known members among all members in this process that pass
 * the same instance to {@link SerfConfig#identities}. Otherwise, each member keeps its own copy.
 *
 * <p>An identity is dropped once no member uses it. This class is thread-safe.
 */
public final class IdentityInterner implements Identities {
  private static final int MIN_CLEAN_UP_SIZE = 64;

  /** Keyed by name. {@link HashMap} withstands hash collisions because strings are comparable. */
  private final Map<String, WeakReference<Identity>> identities = new HashMap<>();

  private int cleanUpAtSize = MIN_CLEAN_UP_SIZE;

  /** Creates an empty interner. */
  public IdentityInterner() {}

  @Override
  public synchronized Identity shared(Identity identity) {
    WeakReference<Identity> reference = identities.get(identity.name());
    Identity present = reference == null ? null : reference.get();
    if (present != null && present.equals(identity)) {
      return present;
    }
    identities.put(identity.name(), new WeakReference<>(identity));
    if (identities.size() >= cleanUpAtSize) {
      cleanUpAtSize = Math.max(MIN_CLEAN_UP_SIZE, 2 * size());
    }
    return identity;
  }

  /** Returns the number of identities that have not been garbage-collected. */
  synchronized int size() {
    identities.values().removeIf(reference -> reference.get() == null);
    return identities.size();
  }
}
