package io.kserf.serf.membership;

import io.kserf.swim.table.Identity;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Intents that arrived before their member was known. The newest one of each name is kept for a
 * while, and applied when the member appears. Which one is the newest: see {@link Intents}.
 */
public final class RecentIntents {
  /** The most names. It bounds the memory for intents with made-up names. */
  static final int MAX_NAMES = 65_536;

  private Map<String, Intent> byName = new HashMap<>();

  /** Whether the member joins or leaves. */
  enum Kind {
    JOIN,
    LEAVE
  }

  /** An intent, and when it arrived. */
  record Intent(Kind kind, long lamportTime, long arrivedNanos) {}

  /** Keeps the intent and returns true, if it is newer than the one that is kept for that name. */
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
      // After a flood of names, the old map would keep its size.
      byName = new HashMap<>();
    }
  }
}
