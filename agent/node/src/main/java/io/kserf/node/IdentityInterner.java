package io.kserf.node;

import io.kserf.swim.table.Identities;
import io.kserf.swim.table.Identity;
import java.lang.ref.WeakReference;
import java.util.HashMap;
import java.util.Map;

/**
 * Shares the names, addresses and tags of known members between all members of this process that
 * get the same {@code IdentityInterner} with {@link SerfConfig#identities}. Without it each member
 * has its own copy.
 *
 * <p>An identity that no member uses any more is dropped. Safe for use by several threads.
 */
public final class IdentityInterner implements Identities {
  private static final int MIN_CLEAN_UP_SIZE = 64;

  /** By name: {@link HashMap} copes with colliding strings, as they are comparable. */
  private final Map<String, WeakReference<Identity>> identities = new HashMap<>();

  private int cleanUpAtSize = MIN_CLEAN_UP_SIZE;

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

  /** How many identities are in use or not yet garbage-collected. */
  synchronized int size() {
    identities.values().removeIf(reference -> reference.get() == null);
    return identities.size();
  }
}
