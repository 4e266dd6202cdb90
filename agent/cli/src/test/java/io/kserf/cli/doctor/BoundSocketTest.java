package io.kserf.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.cli.doctor.BoundSocket.Transport;
import io.kserf.swim.Address;
import org.junit.jupiter.api.Test;

/** Lines as Linux 6.8 writes them. */
class BoundSocketTest {
  private static final String UDP =
      "  812: 0200007F:1F0A 00000000:0000 07 00000000:00000000 00:00000000 00000000     0        0"
          + " 93746 2 00000000f6a9c2c4 17";
  private static final String TCP_LISTENS =
      "   1: 0200007F:1F0A 00000000:0000 0A 00000000:00000000 00:00000000 00000000     0        0"
          + " 93745 1 00000000d3d1a6a1 100 0 0 10 0";
  private static final String TCP_CONNECTED = TCP_LISTENS.replace(" 0A ", " 01 ");

  @Test
  void aDatagramSocketHasAnAddressAnInodeAndDrops() {
    assertThat(BoundSocket.parse(Transport.UDP, UDP))
        .contains(new BoundSocket(Transport.UDP, Address.ipv4(127, 0, 0, 2, 7946), 93746, 17));
  }

  @Test
  void onlyListeningTcpSocketsAreParsed() {
    assertThat(BoundSocket.parse(Transport.TCP, TCP_LISTENS).map(BoundSocket::inode))
        .contains(93745L);
    assertThat(BoundSocket.parse(Transport.TCP, TCP_CONNECTED)).isEmpty();
  }

  @Test
  void ipv6IsFourWords() {
    String loopback = UDP.replace("0200007F", "00000000000000000000000001000000");

    assertThat(BoundSocket.parse(Transport.UDP, loopback).map(BoundSocket::address))
        .contains(Address.parse("[::1]:7946"));
  }

  @Test
  void linesOfAnotherShapeAreLeftOut() {
    assertThat(BoundSocket.parse(Transport.UDP, "")).isEmpty();
    assertThat(BoundSocket.parse(Transport.UDP, UDP.replace("1F0A", "port"))).isEmpty();
    assertThat(BoundSocket.parse(Transport.UDP, UDP.replace(" 17", ""))).isEmpty();
  }

  @Test
  void aSocketReceivesWhatIsForItsAddressOrForAny() {
    BoundSocket one = at(Address.ipv4(127, 0, 0, 2, 7946));
    BoundSocket any = at(Address.ipv4(0, 0, 0, 0, 7946));

    assertThat(one.receives(Address.ipv4(127, 0, 0, 2, 7946))).isTrue();
    assertThat(one.receives(Address.ipv4(127, 0, 0, 3, 7946))).isFalse();
    assertThat(one.receives(Address.ipv4(127, 0, 0, 2, 7947))).isFalse();
    assertThat(one.receives(Address.ipv4(0, 0, 0, 0, 7946))).isTrue();
    assertThat(any.receives(Address.ipv4(127, 0, 0, 3, 7946))).isTrue();
  }

  private static BoundSocket at(Address address) {
    return new BoundSocket(Transport.UDP, address, 1, 0);
  }
}
