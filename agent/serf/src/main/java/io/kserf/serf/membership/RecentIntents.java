package io.kserf.serf.membership;

import io.kserf.swim.table.Identity;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Holds intents that arrived before their member was known. The newest intent for each name is kept
 * for a while and applied when the member appears. {@link Intents} defines which intent is newest.
 */
public final class RecentIntents {
  /** Bounds the memory that intents with forged names can use. */
  static final int MAX_NAMES = 65_536;

  private Map<String, Intent> byName = new HashMap<>();

  enum Kind {
    JOIN,
    LEAVE
  }

  record Intent(Kind kind, long lamportTime, long arrivedNanos) {}

  /** Stores the intent and returns true if it is newer than the stored intent for this name. */
  boolean keep(String name, Intent intent) {
    if (name.length() > Identity.MAX_NAME_CHARS) {
      return false;
    }
    Intent kept = byName.get(name);
    boolean isNewer =
        kept == null ? byName.size() < MAX_NAMES : intent.lamportTime() > kept.lamportTime();
    if (isNewer) {
      byName.put(name, intent);
    }
    return isNewer;
  }

  @Nullable Intent find(String name) {
    return byName.get(name);
  }

  void dropOlderThan(long nanos) {
    byName.values().removeIf(intent -> intent.arrivedNanos() < nanos);
    if (byName.isEmpty()) {
      // The old map would keep its capacity after a flood of names.
      byName = new HashMap<>();
    }
  }
}
