package io.kserf.playground;

import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.internal.SSLUtils;
import io.kserf.playground.StandInOptions.StandInNode;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Port 10250 of one node. It serves the {@link KubeletApi} while the node is on, and is silent
 * while the node is off. Healing needs that silence: a refused connection proves that a machine is
 * running.
 */
final class KubeletPort implements Runnable {
  static final int PORT = 10250;

  private static final Logger LOG = LoggerFactory.getLogger(KubeletPort.class.getName());
  private static final Duration TICK = Duration.ofMillis(100);
  private static final int MAX_REQUEST_BYTES = 1 << 16;

  private final StandInOptions options;
  private final StandInNode node;
  private final PodRunner pods;
  private final InetSocketAddress address;
  private final SslContext tls;

  KubeletPort(StandInOptions options, StandInNode node, PodRunner pods)
      throws IOException, GeneralSecurityException {
    this.options = options;
    this.node = node;
    this.pods = pods;
    this.address = new InetSocketAddress(node.hostIp(), PORT);
    // Unlike Netty, the Kubernetes client reads keys in PKCS #1, which the API server writes.
    var files =
        new ConfigBuilder()
            .withAutoConfigure(false)
            .withClientCertFile(options.state().resolve("kubelet.crt").toString())
            .withClientKeyFile(options.state().resolve("kubelet.key").toString())
            .withClientKeyAlgo("RSA")
            .build();
    this.tls = SslContextBuilder.forServer(SSLUtils.keyManagers(files)[0]).build();
  }

  @Override
  public void run() {
    try {
      while (true) {
        serveWhileOn();
        staySilentWhileOff();
      }
    } catch (IOException e) {
      LOG.error("cannot listen on {}: {}", address, e.getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void serveWhileOn() throws InterruptedException {
    EventLoopGroup group = new NioEventLoopGroup(1);
    try {
      new ServerBootstrap()
          .group(group)
          .channel(NioServerSocketChannel.class)
          .childHandler(
              new ChannelInitializer<>() {
                @Override
                protected void initChannel(Channel channel) {
                  channel
                      .pipeline()
                      .addLast(
                          tls.newHandler(channel.alloc()),
                          new HttpServerCodec(),
                          new HttpObjectAggregator(MAX_REQUEST_BYTES),
                          new KubeletApi(options, pods));
                }
              })
          .bind(address)
          .sync();
      while (!options.isOff(node)) {
        Thread.sleep(TICK);
      }
    } finally {
      // This closes the port and all connections.
      group.shutdownGracefully(0, 0, TimeUnit.SECONDS).sync();
    }
  }

  /**
   * Linux drops connection attempts to a socket whose accept queue is full. Unlike a firewall rule,
   * this needs no privileges.
   */
  private void staySilentWhileOff() throws IOException, InterruptedException {
    var queued = new ArrayList<Socket>();
    try (var listener = new ServerSocket()) {
      listener.bind(address, 1);
      try {
        while (true) {
          queued.add(new Socket());
          queued.getLast().connect(address, (int) TICK.toMillis());
        }
      } catch (SocketTimeoutException queueIsFull) {
        while (options.isOff(node)) {
          Thread.sleep(TICK);
        }
      }
    } finally {
      for (Socket socket : queued) {
        socket.close();
      }
    }
  }
}
