package io.kserf.cli.doctor;

import static io.kserf.cli.doctor.Finding.fail;
import static io.kserf.cli.doctor.Finding.ok;
import static io.kserf.cli.doctor.Finding.warn;

import io.kserf.node.GossipCredentials;
import io.kserf.spectator.StreamAnswer;
import io.kserf.spectator.StreamRequest;
import io.kserf.swim.Address;
import io.kserf.swim.WireOptions;
import io.kserf.swim.wire.Message;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Checks the path to one address of a peer: TCP, encryption keys, UDP and full-size packets. A step
 * is skipped if its result follows from the earlier steps.
 */
final class PeerCheck {
  /** Members wait 10 s for TCP. This check uses a shorter timeout, because a user is waiting. */
  static final Duration TCP_TIMEOUT = Duration.ofSeconds(3);

  /** This ping names no target, so any member answers it. */
  private static final Message PING = new Message.Ping(1, "", null, 0, "");

  private static final Duration UDP_TIMEOUT = Duration.ofMillis(700);
  static final Duration SEARCH_TIMEOUT = Duration.ofMillis(200);
  private static final Duration MAX_SEARCH_MARGIN = Duration.ofMillis(500);
  private static final int ATTEMPTS = 3;
  private static final int IPV4_HEADERS_BYTES = 28;
  private static final int IPV6_HEADERS_BYTES = 48;

  private final InetSocketAddress peer;
  private final GossipCredentials credentials;
  private final int packetBytes;
  private final Duration tcpTimeout;
  private final Duration searchTimeout;
  private final StreamRequest tcp;
  private final RandomGenerator random;
  private final UdpPing udp;
  private final String address;

  PeerCheck(
      InetSocketAddress peer,
      GossipCredentials credentials,
      int packetBytes,
      RandomGenerator random) {
    this(peer, credentials, packetBytes, random, TCP_TIMEOUT, UDP_TIMEOUT, SEARCH_TIMEOUT);
  }

  /**
   * @param packetBytes the size of the largest packet that the agent sends
   * @param tcpTimeout how long to wait for the connection, and then again for the response
   * @param udpTimeout how long to wait for the ack of each small ping
   * @param searchTimeout how long to wait at least for each ack in the search for the largest size
   */
  PeerCheck(
      InetSocketAddress peer,
      GossipCredentials credentials,
      int packetBytes,
      RandomGenerator random,
      Duration tcpTimeout,
      Duration udpTimeout,
      Duration searchTimeout) {
    this.peer = peer;
    this.credentials = credentials;
    this.packetBytes = packetBytes;
    this.tcpTimeout = tcpTimeout;
    this.searchTimeout = searchTimeout;
    this.tcp = new StreamRequest(credentials, tcpTimeout, random);
    this.random = random;
    this.udp = new UdpPing(credentials, udpTimeout, random);
    this.address = Address.of(peer.getAddress().getAddress(), peer.getPort()).toString();
  }

  List<Finding> run() {
    var findings = new ArrayList<Finding>();
    StreamAnswer answer = tcp.send(PING, peer);
    findings.add(checkTcp(answer));
    boolean answered = hasAnswered(answer);
    if (answered) {
      findings.add(PeerKey.of("key " + address, answer, credentials));
    }
    if (answer instanceof StreamAnswer.Answered) {
      findings.addAll(checkUdp());
    } else if (answer instanceof StreamAnswer.Silent) {
      findings.add(checkUdpWithoutTcp());
    }
    return findings;
  }

  private static boolean hasAnswered(StreamAnswer answer) {
    return switch (answer) {
      case StreamAnswer.Refused _,
          StreamAnswer.Silent _,
          StreamAnswer.Hung _,
          StreamAnswer.Broken _ ->
          false;
      default -> true;
    };
  }

  private Finding checkTcp(StreamAnswer answer) {
    String check = "tcp " + address;
    return switch (answer) {
      case StreamAnswer.Refused _ ->
          fail(
              check,
              "the connection was refused: the host is up, but nothing listens on the port",
              "is the agent running there, bound to this address and port (-bind, -advertise)?");
      case StreamAnswer.Hung _ ->
          fail(
              check,
              "connected, but no answer within " + tcpTimeout.toSeconds() + " s",
              "the peer's agent hangs or is paused, or a proxy accepted the connection");
      case StreamAnswer.Silent _ ->
          fail(
              check,
              "no connection within " + tcpTimeout.toSeconds() + " s",
              "the host is down, or a firewall drops %d/tcp".formatted(peer.getPort()));
      case StreamAnswer.Broken(String why) ->
          fail(check, "no connection: " + why, "is there a route to this address?");
      case StreamAnswer.Answered _ -> ok(check, "answered");
      default -> ok(check, "connected");
    };
  }

  private List<Finding> checkUdp() {
    String check = "udp " + address;
    Optional<UdpPing.Ack> ack = udp.ask(peer, 0, ATTEMPTS);
    if (ack.isEmpty()) {
      return List.of(
          fail(
              check,
              "%d pings were not answered, while TCP works".formatted(ATTEMPTS),
              "allow %d/udp in both directions: a firewall, security group or port mapping may allow only TCP. Packet loss, or too little CPU on either host, has the same effect"
                  .formatted(peer.getPort())));
    }
    return List.of(checkRoundTrip(check, ack.get()), checkPacketSize(ack.get().roundTrip()));
  }

  private Finding checkRoundTrip(String check, UdpPing.Ack ack) {
    String found = "answered within %d ms".formatted(ack.roundTrip().toMillis());
    InetAddress from = ((InetSocketAddress) ack.from()).getAddress();
    if (!from.equals(peer.getAddress())) {
      return warn(
          check,
          found + ", but from " + Address.of(from.getAddress(), 0).ipText(),
          "the peer responds from a different address: set its -advertise or -bind to one of the two");
    }
    return ack.packets() == 1
        ? ok(check, found)
        : warn(
            check,
            "%s, after %d pings were lost".formatted(found, ack.packets() - 1),
            "the network is losing packets, or the peer's agent is short of CPU");
  }

  private Finding checkPacketSize(Duration roundTrip) {
    String check = "mtu " + address;
    int smallest = udp.ping(0, 0).length;
    var quick = new UdpPing(credentials, timeout(roundTrip), random);
    var sizes =
        PacketSizes.search(
            smallest, packetBytes, bytes -> quick.ask(peer, bytes, ATTEMPTS).isPresent());
    if (sizes.allArrived()) {
      return ok(
          check,
          "packets of %,d bytes arrive, the largest that gossip sends".formatted(sizes.arrived()));
    }
    int headers =
        peer.getAddress() instanceof Inet6Address ? IPV6_HEADERS_BYTES : IPV4_HEADERS_BYTES;
    return fail(
        check,
        "packets of up to %,d bytes arrive, but packets of %,d do not: the path MTU is about %,d"
            .formatted(sizes.arrived(), sizes.lost(), sizes.arrived() + headers),
        mtuAdvice(sizes.arrived(), headers));
  }

  private String mtuAdvice(int largestArrived, int headers) {
    String advice =
        "gossip sends packets of up to %,d bytes: raise the path MTU (tunnel, overlay) to %,d or more, or allow fragments and ICMP"
            .formatted(packetBytes, packetBytes + headers);
    return largestArrived < WireOptions.MIN_PACKET_BYTES
        ? advice
        : advice + ", or set -packet-size=%d on all agents".formatted(largestArrived);
  }

  /**
   * Returns the shortest safe timeout, because the search waits for many packets that never arrive.
   */
  private Duration timeout(Duration roundTrip) {
    Duration margin = roundTrip.multipliedBy(4);
    return searchTimeout.plus(margin.compareTo(MAX_SEARCH_MARGIN) < 0 ? margin : MAX_SEARCH_MARGIN);
  }

  /** When TCP packets are dropped, UDP distinguishes a firewall from a host that is down. */
  private Finding checkUdpWithoutTcp() {
    String check = "udp " + address;
    return udp.ask(peer, 0, ATTEMPTS).isPresent()
        ? warn(
            check,
            "answered, but TCP gets no answer",
            "allow %d/tcp: joins and push/pull syncs need it".formatted(peer.getPort()))
        : fail(
            check,
            "%d pings were not answered either".formatted(ATTEMPTS),
            "check that the host is up; a member with a different key would not answer either");
  }
}
