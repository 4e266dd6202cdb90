package io.kserf.serf;

import io.kserf.swim.Keyring;
import io.kserf.swim.instance.Swim;
import java.util.LinkedHashMap;
import java.util.Map;

/** Serf's {@code stats}, section {@code serf}: names and order as Serf has them. */
record Stats(
    Swim swim,
    SerfMemberTable table,
    LamportClock memberClock,
    UserEvents userEvents,
    Queries queries,
    BroadcastQueues broadcastQueues,
    Keyring keyring,
    Coordinates coordinates) {
  Map<String, String> toMap() {
    var stats = new LinkedHashMap<String, String>();
    stats.put("members", String.valueOf(table.size()));
    stats.put("failed", String.valueOf(table.count(MemberStatus.FAILED)));
    stats.put("left", String.valueOf(table.count(MemberStatus.LEFT)));
    stats.put("health_score", String.valueOf(swim.healthScore()));
    stats.put("member_time", String.valueOf(memberClock.time()));
    stats.put("event_time", String.valueOf(userEvents.clock().time()));
    stats.put("query_time", String.valueOf(queries.clock().time()));
    stats.put("intent_queue", String.valueOf(broadcastQueues.intentDepth()));
    stats.put("event_queue", String.valueOf(broadcastQueues.eventDepth()));
    stats.put("query_queue", String.valueOf(broadcastQueues.queryDepth()));
    stats.put("encrypted", String.valueOf(keyring.isEnabled()));
    if (keyring.isEnabled() && keyring.acceptsClear()) {
      stats.put("encrypt_accept_clear", "true");
      stats.put("encrypt_send_clear", String.valueOf(!keyring.encrypts()));
    }
    if (coordinates.isEnabled()) {
      stats.put("coordinate_resets", String.valueOf(coordinates.resets()));
    }
    return stats;
  }
}
