package io.kserf.serf;

import io.kserf.serf.wire.Tags;
import io.kserf.swim.Address;
import io.kserf.swim.table.Identity;
import io.kserf.swim.table.Member;
import io.kserf.swim.table.MemberState;
import java.time.Duration;
import java.util.Map;
import java.util.SplittableRandom;

/** The parts of an instance above membership. The test takes the place of membership. */
final class Layer {
  static final String SELF = "self";

  final VirtualTimers timers = new VirtualTimers();
  final Observations seen = new Observations();
  final SerfContext context = new SerfContext(timers, seen, seen, new SplittableRandom(7));
  final SerfEngineConfig settings;
  final MemberLifecycle lifecycle = new MemberLifecycle();
  final LamportClock memberClock = new LamportClock();
  final LamportClock queryClock = new LamportClock();
  final SerfMemberTable table;
  final RecentIntents recentIntents = new RecentIntents();
  final ReapedMembers reapedMembers = new ReapedMembers();
  final EventPipeline events;
  final Coordinates coordinates;
  final BroadcastQueues broadcastQueues;
  final MemberEventHandler memberEventHandler;
  final Intents intents;
  final UserEvents userEvents;
  final PushPullMerger pushPullMerger;

  Layer() {
    this(SerfEngineConfig.library(Map.of()));
  }

  Layer(SerfEngineConfig settings) {
    this(settings, new SerfMemberTable(SerfMemberTable.MAX_MEMBERS, () -> {}));
  }

  Layer(SerfEngineConfig settings, SerfMemberTable table) {
    this.settings = settings;
    this.table = table;
    coordinates = new Coordinates(context, settings, SELF, table);
    events = new EventPipeline(context, settings, SnapshotListener.none(), seen);
    broadcastQueues = new BroadcastQueues(context, () -> 4, false, () -> {}, () -> 1390);
    memberEventHandler =
        new MemberEventHandler(context, SELF, table, recentIntents, coordinates, events);
    intents =
        new Intents(
            context,
            settings,
            SELF,
            memberClock,
            lifecycle,
            table,
            recentIntents,
            reapedMembers,
            memberEventHandler,
            broadcastQueues,
            name -> false);
    userEvents = new UserEvents(context, settings, broadcastQueues, events);
    pushPullMerger =
        new PushPullMerger(context, table, memberClock, queryClock, intents, userEvents);
  }

  void advance(Duration duration) {
    timers.advance(duration);
  }

  /** Membership reports that {@code name} is alive, for the first time or again. */
  MemberRecord join(String name) {
    memberEventHandler.onJoin(member(name, Map.of()));
    return table.find(name);
  }

  /** Membership reports that {@code name} is gone. */
  void lose(String name) {
    memberEventHandler.onLeave(member(name, Map.of()), FailureCause.UNKNOWN);
  }

  MemberStatus statusOf(String name) {
    MemberRecord record = table.find(name);
    return record == null ? MemberStatus.NONE : record.status();
  }

  static Member member(String name, Map<String, String> tags) {
    return member(name, Tags.encode(tags));
  }

  static Member member(String name, byte[] meta) {
    return new Member(identity(name, meta), 1, MemberState.ALIVE, 0);
  }

  static Identity identity(String name, byte[] meta) {
    byte[] versions = {1, 5, 2, 2, 5, 5};
    return new Identity(name, Address.ipv4(10, 0, 0, 1, 7946), meta, versions);
  }
}
