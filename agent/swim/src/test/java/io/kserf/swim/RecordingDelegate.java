package io.kserf.swim;

import io.kserf.swim.runtime.Delegate;
import io.kserf.swim.runtime.TransmitRound;
import io.kserf.swim.table.Member;
import io.kserf.swim.table.MemberState;
import io.kserf.swim.wire.PortState;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** A delegate that records its calls, as {@code join b}, {@code failed c}. */
public final class RecordingDelegate implements Delegate {
  public final List<String> events = new ArrayList<>();

  /** The port states that were reported for members that failed or left. */
  public final List<PortState> ports = new ArrayList<>();

  public final List<byte[]> userMessages = new ArrayList<>();
  public final List<byte[]> remoteStates = new ArrayList<>();
  public final List<Long> roundTrips = new ArrayList<>();
  public final List<byte[]> payloads = new ArrayList<>();
  public final Deque<byte[]> outgoing = new ArrayDeque<>();
  public int broadcastsCalls;

  /** Runs when {@link #broadcasts} is called, which is while a packet is built. */
  public Runnable onBroadcasts = () -> {};

  /** Whether {@link #hasBroadcasts} returns false when nothing is queued. */
  public boolean reportsEmptyQueue;

  public byte[] meta = {(byte) 0xff, (byte) 0x80};
  public byte[] ackPayload = {};
  public byte[] localState = {};

  /** If set, every call that the network causes throws it. */
  public RuntimeException failure;

  @Override
  public byte[] meta(int limit) {
    return meta;
  }

  @Override
  public void onUserMessage(byte[] message) {
    throwFailure();
    userMessages.add(message);
  }

  @Override
  public List<byte[]> broadcasts(TransmitRound round, int overhead, int limit) {
    broadcastsCalls++;
    onBroadcasts.run();
    var taken = new ArrayList<byte[]>();
    int left = limit;
    while (!outgoing.isEmpty() && outgoing.peek().length + overhead <= left) {
      left -= outgoing.peek().length + overhead;
      taken.add(outgoing.remove());
    }
    return taken;
  }

  @Override
  public boolean hasBroadcasts() {
    return !reportsEmptyQueue || !outgoing.isEmpty();
  }

  @Override
  public byte[] localState(boolean join) {
    return localState;
  }

  @Override
  public void mergeRemoteState(byte[] state, boolean join) {
    throwFailure();
    remoteStates.add(state);
  }

  @Override
  public byte[] ackPayload() {
    return ackPayload;
  }

  @Override
  public void onRoundTrip(Member target, long rttNanos, byte[] payload) {
    throwFailure();
    roundTrips.add(rttNanos);
    payloads.add(payload);
  }

  @Override
  public void onJoin(Member member) {
    events.add("join " + member.name());
  }

  @Override
  public void onLeave(Member member, PortState port) {
    ports.add(port);
    events.add((member.state() == MemberState.LEFT ? "left " : "failed ") + member.name());
  }

  @Override
  public void onUpdate(Member member) {
    events.add("update " + member.name());
  }

  @Override
  public void onConflict(Member known, Address claimant) {
    events.add("conflict " + known.name() + " " + claimant);
  }

  private void throwFailure() {
    if (failure != null) {
      throw failure;
    }
  }
}
