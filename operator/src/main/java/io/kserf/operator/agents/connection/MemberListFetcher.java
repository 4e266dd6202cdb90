package io.kserf.operator.agents.connection;

import com.google.re2j.Pattern;
import io.kserf.api.v1alpha1.members.ObservedFailureCause;
import io.kserf.api.v1alpha1.members.ObservedMemberStatus;
import io.kserf.operator.common.agents.AgentView;
import io.kserf.operator.common.agents.MemberObservation;
import io.kserf.rpc.RpcClient;
import io.kserf.rpc.RpcException;
import io.kserf.rpc.protocol.RpcEvent;
import io.kserf.rpc.protocol.RpcMember;
import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Fetches one agent's view of the cluster. In a large cluster it requests only the members that
 * events have named, because listing thousands is slow. Events can be lost, so at each refresh it
 * requests the members that are not alive or were not healthy, on which the steps of healing
 * depend. Any other lost event is found in the whole list, which is requested less often the longer
 * it is.
 */
final class MemberListFetcher {
  /** Up to this cluster size, fetching the whole list is as fast as fetching a part. */
  private static final int SMALL_CLUSTER = 200;

  /** If events name more members, the whole list is requested. */
  private static final int MAX_NAMES = 50;

  private final String agent;
  private final long refresh;
  private final LongSupplier nanoTime;
  private final Set<String> changed = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean missedEvents = new AtomicBoolean(true);
  private long lastFullFetch;
  private long lastRefresh;

  /**
   * @param refresh the longest time for which a lost event can hide a failure or a recovery
   */
  MemberListFetcher(String agent, Duration refresh, LongSupplier nanoTime) {
    this.agent = agent;
    this.refresh = refresh.toNanos();
    this.nanoTime = nanoTime;
  }

  /**
   * Records that a subscription has started, so earlier events may have been missed. Thread-safe.
   */
  void onSubscribed() {
    missedEvents.set(true);
  }

  /** Marks the members of an event as changed. Thread-safe. */
  void invalidate(RpcEvent.Members event) {
    event.members().forEach(member -> changed.add(member.name()));
  }

  /**
   * Requests the agent's current view.
   *
   * @param previous the previous result
   * @throws RpcException if the agent does not answer
   */
  AgentView fetch(RpcClient client, Optional<AgentView> previous) {
    // The names are taken before the request, so that later events count for the next request.
    var names = new HashSet<>(changed);
    changed.removeAll(names);
    boolean mayHaveMissedEvents = missedEvents.getAndSet(false);
    long now = nanoTime.getAsLong();
    var view = previous.orElseGet(() -> AgentView.of(agent, List.of()));
    int size = view.members().size();
    if (mayHaveMissedEvents
        || previous.isEmpty()
        || now - lastFullFetch >= refresh * Math.ceilDiv(size, SMALL_CLUSTER)
        || (size <= SMALL_CLUSTER && !names.isEmpty())) {
      return fetchAll(client, view, now);
    }
    if (now - lastRefresh >= refresh) {
      lastRefresh = now;
      var notAlive = observations(client.members(Map.of(), "(leaving|left|failed)", ""));
      view.members().values().stream()
          .filter(member -> !member.isAlive() || member.isUnreachable())
          .forEach(member -> names.add(member.name()));
      notAlive.forEach(member -> names.remove(member.name()));
      view = view.with(Set.of(), notAlive);
    }
    if (names.size() > MAX_NAMES) {
      missedEvents.set(true); // Agents drop events if too many arrive at once.
      return fetchAll(client, view, now);
    }
    return names.isEmpty()
        ? view
        : view.with(names, observations(client.members(Map.of(), "", anyOf(names))));
  }

  private AgentView fetchAll(RpcClient client, AgentView previous, long now) {
    lastFullFetch = now;
    lastRefresh = now;
    return previous.withOnly(observations(client.members()));
  }

  /** A regular expression for these names; agents match it against the whole name. */
  private static String anyOf(Collection<String> names) {
    return names.stream().map(Pattern::quote).collect(Collectors.joining("|", "(", ")"));
  }

  private static List<MemberObservation> observations(List<RpcMember> members) {
    return members.stream().flatMap(member -> observation(member).stream()).toList();
  }

  /** Strings are interned, as each observer reports the same thousands of members. */
  private static Optional<MemberObservation> observation(RpcMember member) {
    return status(member.status())
        .map(
            status ->
                new MemberObservation(
                    member.name().intern(),
                    address(member.addr(), member.port()).intern(),
                    status,
                    failureCause(member.failureCause()),
                    interned(member.tags()),
                    member.isUnreachable()));
  }

  private static Map<String, String> interned(Map<String, String> tags) {
    return tags.entrySet().stream()
        .collect(
            Collectors.toUnmodifiableMap(
                tag -> tag.getKey().intern(), tag -> tag.getValue().intern()));
  }

  private static @Nullable ObservedFailureCause failureCause(String text) {
    return switch (text) {
      case "hung" -> ObservedFailureCause.HUNG;
      case "crashed" -> ObservedFailureCause.CRASHED;
      case "unreachable" -> ObservedFailureCause.UNREACHABLE;
      default -> null;
    };
  }

  /** Empty for {@code none}: the agent does not list the member. */
  private static Optional<ObservedMemberStatus> status(String text) {
    return switch (text) {
      case "alive" -> Optional.of(ObservedMemberStatus.ALIVE);
      case "leaving" -> Optional.of(ObservedMemberStatus.LEAVING);
      case "left" -> Optional.of(ObservedMemberStatus.LEFT);
      case "failed" -> Optional.of(ObservedMemberStatus.FAILED);
      default -> Optional.empty();
    };
  }

  private static String address(byte[] ip, int port) {
    try {
      var text = NetUtil.toAddressString(InetAddress.getByAddress(ip));
      return (text.contains(":") ? "[" + text + "]" : text) + ":" + port;
    } catch (UnknownHostException e) {
      // An address of neither 4 nor 16 bytes is a bug in the agent, but the member is still listed.
      return "?:" + port;
    }
  }
}
