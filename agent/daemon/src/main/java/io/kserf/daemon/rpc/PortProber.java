package io.kserf.daemon.rpc;

import io.kserf.rpc.RpcPortProbe;
import io.kserf.serf.SerfMember;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tests a TCP port of members, all at once. A refused connection is an answer, too: the member's
 * machine is up. Answers are remembered, as only an address that has answered before can fall
 * silent. Thread-safe.
 */
final class PortProber {
  /** How long a request waits. Most answers take less time, even from far away. */
  private static final Duration WAIT = Duration.ofMillis(800);

  /** How long a connection keeps trying in the background. */
  private static final Duration PATIENCE = Duration.ofSeconds(10);

  /**
   * A late answer counts for the following requests for as long as it took, plus this margin. So a
   * machine behind a slow link is not reported as silent, and one that dies soon after a short
   * outage is.
   */
  private static final Duration LATE_ANSWER_MARGIN = Duration.ofSeconds(1);

  /** If a machine is silent for longer while its member is alive, a firewall drops the packets. */
  private static final long MEMORY_NANOS = Duration.ofMinutes(2).toNanos();

  private final LongSupplier nanoTime;

  /** When each address last answered, or was last silent while its member was not alive. */
  private final Map<InetSocketAddress, Long> lastAnswers = new ConcurrentHashMap<>();

  /** Until when each answer counts that arrived after its request had ended. */
  private final Map<InetSocketAddress, Long> lateAnswers = new ConcurrentHashMap<>();

  /**
   * @param nanoTime {@link System#nanoTime}
   */
  PortProber(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /**
   * @param addressTags tags with further addresses of a member's machine; if one is missing, the
   *     machine never counts as silent
   */
  RpcPortProbe probe(List<SerfMember> members, int port, List<String> addressTags)
      throws InterruptedException {
    Map<SerfMember, List<InetSocketAddress>> addresses = new LinkedHashMap<>();
    members.forEach(member -> addresses.put(member, addresses(member, port, addressTags)));
    var answeringAddresses = answering(addresses.values().stream().flatMap(List::stream).toList());
    var answering = new ArrayList<String>();
    var answeringPartly = new ArrayList<String>();
    var silent = new ArrayList<String>();
    long now = nanoTime.getAsLong();
    lastAnswers.values().removeIf(at -> now - at > MEMORY_NANOS);
    answeringAddresses.forEach(address -> lastAnswers.put(address, now));
    addresses.forEach(
        (member, all) -> {
          boolean hasEveryTag = all.size() == 1 + addressTags.size();
          if (all.stream().anyMatch(answeringAddresses::contains)) {
            answering.add(member.name());
            if (!hasEveryTag || !answeringAddresses.containsAll(all)) {
              answeringPartly.add(member.name());
            }
          } else if (hasEveryTag && lastAnswers.keySet().containsAll(all)) {
            silent.add(member.name());
            if (!member.isAlive()) {
              all.forEach(address -> lastAnswers.put(address, now));
            }
          }
        });
    return new RpcPortProbe(answering.stream().sorted().toList(), answeringPartly, silent);
  }

  private static List<InetSocketAddress> addresses(
      SerfMember member, int port, List<String> addressTags) {
    var texts =
        Stream.concat(Stream.of(member.address().ipText()), addressTags.stream().map(member::tag));
    return texts
        .flatMap(text -> parse(text).stream())
        .map(ip -> new InetSocketAddress(ip, port))
        .toList();
  }

  private static Optional<InetAddress> parse(String ip) {
    try {
      return Optional.of(InetAddress.ofLiteral(ip));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  private Set<InetSocketAddress> answering(List<InetSocketAddress> addresses)
      throws InterruptedException {
    var answering = ConcurrentHashMap.<InetSocketAddress>newKeySet();
    var unfinished = new CountDownLatch(addresses.size());
    var isOver = new AtomicBoolean();
    long start = nanoTime.getAsLong();
    for (InetSocketAddress address : addresses) {
      Thread.startVirtualThread(
          () -> {
            if (answers(address)) {
              answering.add(address);
              if (isOver.get()) {
                long at = nanoTime.getAsLong();
                lateAnswers.put(address, at + (at - start) + LATE_ANSWER_MARGIN.toNanos());
              }
            }
            unfinished.countDown();
          });
    }
    var _ = unfinished.await(WAIT.toMillis(), TimeUnit.MILLISECONDS);
    isOver.set(true);
    long now = nanoTime.getAsLong();
    lateAnswers.values().removeIf(until -> now - until > 0);
    return addresses.stream()
        .filter(address -> answering.contains(address) || lateAnswers.containsKey(address))
        .collect(Collectors.toSet());
  }

  private static boolean answers(InetSocketAddress address) {
    try (var socket = new Socket()) {
      socket.connect(address, (int) PATIENCE.toMillis());
      return true;
    } catch (ConnectException refused) {
      return true;
    } catch (IOException silent) {
      return false;
    }
  }
}
