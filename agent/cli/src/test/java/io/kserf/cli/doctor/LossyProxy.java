package io.kserf.cli.doctor;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A loopback proxy for a member. It forwards all TCP traffic, and UDP packets up to a given size.
 */
final class LossyProxy implements AutoCloseable {
  private final InetSocketAddress member;
  private final int largest;
  private final ServerSocket tcp;
  private final DatagramSocket udp;
  private final AtomicInteger datagrams = new AtomicInteger();

  /**
   * @param largest the size in bytes of the largest packet that is forwarded
   */
  LossyProxy(InetSocketAddress member, int largest) throws IOException {
    this.member = member;
    this.largest = largest;
    tcp = new ServerSocket(0, 10, InetAddress.getByName("127.0.0.1"));
    udp = new DatagramSocket(new InetSocketAddress("127.0.0.1", tcp.getLocalPort()));
    Thread.ofVirtual().start(this::serveTcp);
    Thread.ofVirtual().start(this::serveUdp);
  }

  InetSocketAddress address() {
    return (InetSocketAddress) tcp.getLocalSocketAddress();
  }

  /** Returns how many packets were sent to the member, including the dropped ones. */
  int datagrams() {
    return datagrams.get();
  }

  private void serveTcp() {
    while (!tcp.isClosed()) {
      try (Socket client = tcp.accept();
          var server = new Socket(member.getAddress(), member.getPort())) {
        Thread there = Thread.ofVirtual().start(() -> pump(client, server));
        pump(server, client);
        there.join();
      } catch (IOException e) {
        // The client or the test closed the connection.
      } catch (InterruptedException e) {
        return;
      }
    }
  }

  private static void pump(Socket from, Socket to) {
    try {
      InputStream in = from.getInputStream();
      OutputStream out = to.getOutputStream();
      in.transferTo(out);
      to.shutdownOutput();
    } catch (IOException e) {
      // This also closes the other direction.
    }
  }

  /** The proxy serves one client at a time. */
  private void serveUdp() {
    try {
      InetSocketAddress client = null;
      while (true) {
        var packet = new DatagramPacket(new byte[65_536], 65_536);
        udp.receive(packet);
        boolean fromMember = packet.getSocketAddress().equals(member);
        byte[] bytes = Arrays.copyOf(packet.getData(), packet.getLength());
        if (!fromMember) {
          client = (InetSocketAddress) packet.getSocketAddress();
          datagrams.incrementAndGet();
        }
        if (bytes.length <= largest && client != null) {
          udp.send(new DatagramPacket(bytes, bytes.length, fromMember ? client : member));
        }
      }
    } catch (IOException e) {
      // The proxy was closed.
    }
  }

  @Override
  public void close() throws IOException {
    tcp.close();
    udp.close();
  }
}
