package io.kserf.operator.messages;

import io.kserf.operator.common.resources.Problem;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Decides which SerfEvents have to wait. Among the events of one namespace and cluster:
 *
 * <ol>
 *   <li>Events are sent in the order of their creation.
 *   <li>An event that is stuck, or that may be repeated, delays only later events of its name.
 *   <li>An event is not sent while it could overtake an earlier event of its name.
 *   <li>The gossiped events of one name are recorded as sent in order. After a crash, the next
 *       operator therefore never repeats an old event without repeating the newer ones too.
 * </ol>
 *
 * <p>Everything else happens in parallel. Pure.
 */
final class EventOrder {
  /** The reason of an event that waits for its turn. */
  static final String QUEUED = "Queued";

  private EventOrder() {}

  /** How far an unfinished event has come. */
  enum Stage {
    UNSENT,
    /** It cannot be sent, for a reason of its own. */
    STUCK,
    /** It has a target, and is sent again if its agent stops before the members acknowledge it. */
    REPEATABLE,
    /** It is gossiped, and has not reached all agents. */
    SPREADING,
    SENT
  }

  /**
   * An unfinished event.
   *
   * @param object the name of the SerfEvent
   * @param name the name of the user event
   * @param needsRecord whether it was gossiped, and its status does not say so yet
   */
  record Item(String object, String name, Stage stage, boolean needsRecord) {}

  /**
   * Returns why events wait, by the names of their objects. An event that is sent already waits
   * with its status.
   *
   * @param events in the order of their creation
   */
  static Map<String, Problem> blockers(List<Item> events) {
    var blockers = new HashMap<String, Problem>();
    Problem behindUnsent = null;
    var behindStuck = new HashMap<String, Problem>();
    var behindSpreading = new HashMap<String, Problem>();
    var behindUnrecorded = new HashMap<String, Problem>();
    for (var event : events) {
      var name = event.name().equals("undrain") ? "drain" : event.name(); // One undoes the other.
      Problem blocker;
      if (event.stage() != Stage.UNSENT && event.stage() != Stage.STUCK) {
        blocker = behindUnrecorded.get(name);
      } else if (behindStuck.containsKey(name)) {
        blocker = behindStuck.get(name);
      } else {
        blocker = behindUnsent != null ? behindUnsent : behindSpreading.get(name);
      }
      if (blocker != null) {
        blockers.put(event.object(), blocker);
      }

      switch (event.stage()) {
        case UNSENT -> {
          if (behindUnsent == null && !behindStuck.containsKey(name)) {
            behindUnsent = behind(event, QUEUED, "is sent first");
          }
        }
        case STUCK ->
            behindStuck.putIfAbsent(
                name,
                behind(
                    event,
                    "QueuedBehindSameName",
                    "has the same spec.name and cannot be sent yet: fix or delete it"));
        case REPEATABLE ->
            behindStuck.putIfAbsent(
                name,
                behind(
                    event,
                    QUEUED,
                    "has the same spec.name and waits for the acknowledgements of its members"));
        case SPREADING ->
            behindSpreading.putIfAbsent(
                name,
                behind(event, QUEUED, "has the same spec.name and is on its way to the agents"));
        case SENT -> {}
      }
      if (event.needsRecord()) {
        behindUnrecorded.putIfAbsent(name, behind(event, QUEUED, "is recorded first"));
      }
    }
    return blockers;
  }

  private static Problem behind(Item event, String reason, String why) {
    return Problem.temporary(
        reason, "SerfEvent " + event.object() + " was created before this one and " + why);
  }
}
