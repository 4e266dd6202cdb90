package io.kserf.daemon.rpc;

import io.kserf.rpc.protocol.RpcAddressProbe;
import io.kserf.rpc.protocol.RpcPortProbe;
import io.kserf.serf.SerfMember;
import io.kserf.swim.Address;
import io.kserf.swim.SocketError;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Probes a TCP port of several members in parallel. A refused connection counts as an answer,
 * because it shows that the member's machine is up. Answers are remembered, because an address
 * counts as silent only if it has answered before. Thread-safe.
 */
final class PortProber {
  /** How long a request waits. Most answers arrive sooner, even over long distances. */
  private static final Duration WAIT = Duration.ofMillis(800);

  /** How long a connection attempt continues in the background. */
  private static final Duration PATIENCE = Duration.ofSeconds(10);

  /**
   * A late answer stays valid for as long as it took to arrive, plus this margin. As a result, a
   * machine behind a slow link is not reported as silent, but a machine that dies soon after a
   * short outage is.
   */
  private static final Duration LATE_ANSWER_MARGIN = Duration.ofSeconds(1);

  /**
   * If a machine is silent for longer than this while its member is alive, a firewall must be
   * dropping the packets.
   */
  private static final long MEMORY_NANOS = Duration.ofMinutes(2).toNanos();

  private final LongSupplier nanoTime;

  /** When each address last answered, or was last silent while its member was not alive. */
  private final Map<InetSocketAddress, Long> lastAnswers = new ConcurrentHashMap<>();

  /** The expiry time of each answer that arrived after its request had finished. */
  private final Map<InetSocketAddress, Long> lateAnswers = new ConcurrentHashMap<>();

  /**
   * @param nanoTime {@link System#nanoTime}
   */
  PortProber(LongSupplier nanoTime) {
    this.nanoTime = nanoTime;
  }

  /**
   * @param addressTags tags that hold additional addresses of a member's machine; a machine that
   *     lacks one of the tags never counts as silent
   * @throws UncheckedIOException if this machine cannot open sockets
   */
  RpcPortProbe probe(List<SerfMember> members, int port, List<String> addressTags) {
    Map<SerfMember, List<InetSocketAddress>> addresses = new LinkedHashMap<>();
    members.forEach(member -> addresses.put(member, addresses(member, port, addressTags)));
    var answeringAddresses = answering(addresses.values().stream().flatMap(List::stream).toList());
    answeringAddresses.addAll(
        addresses.values().stream()
            .flatMap(List::stream)
            .filter(lateAnswers::containsKey)
            .toList());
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

  /**
   * @throws IllegalArgumentException if a text is not an IP address with a port
   * @throws UncheckedIOException if this machine cannot open sockets
   */
  RpcAddressProbe probe(List<String> texts) {
    var addresses = new HashMap<String, InetSocketAddress>();
    for (var text : texts) {
      addresses.put(text, socketAddress(text));
    }
    var prompt = answering(List.copyOf(addresses.values()));
    return new RpcAddressProbe(
        texts.stream().filter(text -> prompt.contains(addresses.get(text))).toList(),
        texts.stream().filter(text -> lateAnswers.containsKey(addresses.get(text))).toList());
  }

  static InetSocketAddress socketAddress(String text) {
    var address = Address.parse(text);
    return new InetSocketAddress(InetAddress.ofLiteral(address.ipText()), address.port());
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

  /** The kernel completes the connections, so an agent that is starved of CPU misses no answer. */
  private Set<InetSocketAddress> answering(List<InetSocketAddress> addresses) {
    var answering = new HashSet<InetSocketAddress>();
    long start = nanoTime.getAsLong();
    try {
      var connections = new Connections(Selector.open(), new HashSet<>());
      try {
        for (InetSocketAddress address : addresses) {
          connections.start(address, answering::add);
        }
        connections.await(WAIT, answering::add);
      } finally {
        if (connections.pending().isEmpty()) {
          connections.close();
        } else {
          Thread.startVirtualThread(() -> awaitLateAnswers(connections, start));
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    long now = nanoTime.getAsLong();
    lateAnswers.values().removeIf(until -> now - until > 0);

    return answering;
  }

  private void awaitLateAnswers(Connections connections, long start) {
    try (connections) {
      connections.await(
          PATIENCE.minus(WAIT),
          address -> {
            long at = nanoTime.getAsLong();
            lateAnswers.put(address, at + (at - start) + LATE_ANSWER_MARGIN.toNanos());
          });
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * The connection attempts in progress. A local error is thrown, because it says nothing about the
   * remote machine.
   */
  private record Connections(Selector selector, Set<SocketChannel> pending)
      implements AutoCloseable {
    void start(InetSocketAddress address, Consumer<InetSocketAddress> onAnswer) throws IOException {
      var channel = SocketChannel.open();
      pending.add(channel);
      advance(
          channel.configureBlocking(false).register(selector, SelectionKey.OP_CONNECT, address),
          onAnswer);
    }

    void await(Duration duration, Consumer<InetSocketAddress> onAnswer) throws IOException {
      long deadline = System.nanoTime() + duration.toNanos();
      for (long left = duration.toMillis();
          left > 0 && !pending.isEmpty() && !Thread.currentThread().isInterrupted();
          left = (deadline - System.nanoTime()) / 1_000_000) {
        selector.select(key -> advance(key, onAnswer), left);
      }
      selector.selectNow(key -> advance(key, onAnswer));
    }

    /** Starts or finishes a connection attempt. */
    private void advance(SelectionKey key, Consumer<InetSocketAddress> onAnswer) {
      var channel = (SocketChannel) key.channel();
      var address = (InetSocketAddress) key.attachment();
      try {
        if (!(channel.isConnectionPending() ? channel.finishConnect() : channel.connect(address))) {
          return;
        }
        onAnswer.accept(address);
      } catch (IOException e) {
        // Any other error comes from a router or the local kernel, not from the member's machine.
        if (SocketError.of(e) == SocketError.REFUSED) {
          onAnswer.accept(address);
        }
      }
      pending.remove(channel);
      ClientChannel.closeQuietly(channel);
    }

    @Override
    public void close() {
      ClientChannel.closeQuietly(selector);
      pending.forEach(ClientChannel::closeQuietly);
    }
  }
}
