package io.kserf.simulation.cluster;

import io.kserf.serf.ClusterEvent;
import io.kserf.serf.MemberStatus;
import io.kserf.serf.SerfMember;
import io.kserf.serf.instance.SerfInstance;
import io.kserf.serf.runtime.SerfEngineConfig;
import io.kserf.serf.runtime.SerfListener;
import io.kserf.serf.snapshot.Snapshot;
import io.kserf.simulation.HostProcess;
import io.kserf.simulation.HostServices;
import io.kserf.swim.Address;
import io.kserf.swim.Keyring;
import io.kserf.swim.SwimConfig;
import io.kserf.swim.wire.Message.NodeState;
import io.kserf.swim.wire.Message.PushPull;
import io.kserf.swim.wire.StreamCodec;
import io.kserf.swim.wire.StreamRole;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A member of a Serf cluster, with the events that it has reported. */
public final class SerfProcess implements HostProcess {
  private final SerfInstance serf;
  private final Address address;
  private final StreamCodec codec;
  private final List<ClusterEvent> events = new ArrayList<>();

  /**
   * @param snapshot the snapshot of the host's previous process, which this process continues
   * @param watch receives each event; the process also stores the events if {@code keepsEvents} is
   *     set
   */
  public SerfProcess(
      HostServices host,
      SerfEngineConfig settings,
      SwimConfig config,
      Keyring keyring,
      Snapshot snapshot,
      boolean keepsEvents,
      SerfListener watch) {
    SerfListener listener =
        event -> {
          if (keepsEvents) {
            events.add(event);
          }
          watch.onEvent(event);
        };
    this.address = host.address();
    this.codec =
        new StreamCodec(config.wireOptions().label(), false, keyring, new SplittableRandom(0));
    this.serf =
        new SerfInstance(
            settings,
            config,
            keyring,
            snapshot,
            host.network(),
            host.timers(),
            listener,
            host.log(),
            host.telemetry(),
            host.identities(),
            host.random(),
            host.random());
  }

  public SerfInstance serf() {
    return serf;
  }

  /** All events so far. */
  public List<ClusterEvent> events() {
    return List.copyOf(events);
  }

  /** Names and payloads of the user events so far, in order. */
  public List<String> userEvents() {
    return events.stream()
        .filter(ClusterEvent.User.class::isInstance)
        .map(ClusterEvent.User.class::cast)
        .map(ClusterEvent.User::name)
        .toList();
  }

  /** How often the events of this kind named the member. */
  public long count(ClusterEvent.Members.Kind kind, String name) {
    return events.stream()
        .filter(ClusterEvent.Members.class::isInstance)
        .map(ClusterEvent.Members.class::cast)
        .filter(event -> event.kind() == kind)
        .flatMap(event -> event.members().stream())
        .filter(member -> member.name().equals(name))
        .count();
  }

  /** The status of the named member in this member's view; {@code NONE} if it is unknown. */
  public MemberStatus statusOf(String name) {
    var member = serf.member(name);
    return member == null ? MemberStatus.NONE : member.status();
  }

  /** The status of each member, by name. */
  public Map<String, MemberStatus> view() {
    var view = new TreeMap<String, MemberStatus>(Comparator.naturalOrder());
    for (SerfMember member : serf.members()) {
      view.put(member.name(), member.status());
    }
    return view;
  }

  /** All members that this member lists in a push/pull, including itself. */
  public List<NodeState> knownMembers() {
    byte[] answer = onStream(address, pushPull(List.of()));
    return answer != null && codec.decode(answer, StreamRole.SERVER) instanceof PushPull state
        ? state.nodes()
        : List.of();
  }

  /** Encodes the push/pull request of a joining member that lists these members. */
  byte[] pushPull(List<NodeState> members) {
    return codec.encode(new PushPull(true, members, new byte[0]), StreamRole.CLIENT);
  }

  @Override
  public void start() {
    serf.start();
  }

  @Override
  public void onDatagram(Address from, byte[] datagram) {
    serf.onDatagram(from, datagram);
  }

  @Override
  public byte @Nullable [] onStream(Address from, byte[] request) {
    return serf.onStream(from, request);
  }
}
