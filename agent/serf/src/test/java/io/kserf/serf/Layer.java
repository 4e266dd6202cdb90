package io.kserf.serf;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kserf.serf.coordinate.Coordinates;
import io.kserf.serf.event.EventPipeline;
import io.kserf.serf.event.UserEvents;
import io.kserf.serf.gossip.BroadcastQueues;
import io.kserf.serf.gossip.LamportClock;
import io.kserf.serf.membership.Intents;
import io.kserf.serf.membership.MemberEventHandler;
import io.kserf.serf.membership.MemberRecord;
import io.kserf.serf.membership.PushPullMerger;
import io.kserf.serf.membership.ReapedMembers;
import io.kserf.serf.membership.RecentIntents;
import io.kserf.serf.membership.SerfMemberTable;
import io.kserf.serf.runtime.SerfContext;
import io.kserf.serf.runtime.SerfEngineConfig;
import io.kserf.serf.snapshot.Snapshot;
import io.kserf.serf.snapshot.SnapshotRecorder;
import io.kserf.serf.wire.Tags;
import io.kserf.swim.Address;
import io.kserf.swim.ManualTime;
import io.kserf.swim.table.Identity;
import io.kserf.swim.table.Member;
import io.kserf.swim.table.MemberState;
import io.kserf.swim.wire.PortState;
import java.time.Duration;
import java.util.Map;
import java.util.SplittableRandom;

/** The parts of an instance above the SWIM layer. The test plays the role of that layer. */
public final class Layer {
  public static final String SELF = "self";

  public final ManualTime timers = new ManualTime();
  public final Observations seen = new Observations();
  public final SerfContext context;
  public final SnapshotRecorder recorder;
  public final LamportClock memberClock = new LamportClock();
  public final LamportClock queryClock = new LamportClock();
  public final SerfMemberTable table;
  public final RecentIntents recentIntents = new RecentIntents();
  public final ReapedMembers reapedMembers = new ReapedMembers();
  public final EventPipeline events;
  public final Coordinates coordinates;
  public final BroadcastQueues broadcastQueues;
  public final MemberEventHandler memberEventHandler;
  public final Intents intents;
  public final UserEvents userEvents;
  public final PushPullMerger pushPullMerger;

  public Layer() {
    this(SerfEngineConfig.library(Map.of()));
  }

  public Layer(SerfEngineConfig settings) {
    this(settings, new SerfMemberTable(SerfMemberTable.MAX_MEMBERS, () -> {}));
  }

  public Layer(SerfEngineConfig settings, SerfMemberTable table) {
    context = new SerfContext(settings, SELF, timers, seen, seen, new SplittableRandom(7));
    recorder = new SnapshotRecorder(context, Snapshot.none(), memberClock);
    this.table = table;
    coordinates = new Coordinates(context, name -> table.find(name) != null);
    events = new EventPipeline(context, recorder, seen);
    broadcastQueues = new BroadcastQueues(context, () -> 4, false, () -> {}, () -> 1390);
    memberEventHandler = new MemberEventHandler(context, table, recentIntents, coordinates, events);
    intents =
        new Intents(
            context,
            memberClock,
            table,
            recentIntents,
            reapedMembers,
            memberEventHandler,
            broadcastQueues,
            name -> false);
    userEvents = new UserEvents(context, broadcastQueues, events);
    pushPullMerger =
        new PushPullMerger(context, table, memberClock, queryClock, intents, userEvents);
  }

  public static byte[] bytes(String text) {
    return text.getBytes(UTF_8);
  }

  public void advance(Duration duration) {
    timers.advance(duration);
  }

  /** Reports that {@code name} is new or has returned. */
  public MemberRecord join(String name) {
    memberEventHandler.onJoin(member(name, Map.of()));
    return table.find(name);
  }

  /** Reports that the SWIM layer has lost {@code name}. */
  public void lose(String name) {
    memberEventHandler.onLeave(member(name, Map.of()), PortState.UNKNOWN);
  }

  public MemberStatus statusOf(String name) {
    MemberRecord record = table.find(name);
    return record == null ? MemberStatus.NONE : record.status();
  }

  public static Member member(String name, Map<String, String> tags) {
    return member(name, Tags.encode(tags));
  }

  public static Member member(String name, byte[] meta) {
    return new Member(identity(name, meta), 1, MemberState.ALIVE, 0);
  }

  public static Identity identity(String name, byte[] meta) {
    byte[] versions = {1, 5, 2, 2, 5, 5};
    return new Identity(name, Address.ipv4(10, 0, 0, 1, 7946), meta, versions);
  }
}
