package io.kserf.playground;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.codec.spdy.DefaultSpdyDataFrame;
import io.netty.handler.codec.spdy.DefaultSpdySynReplyFrame;
import io.netty.handler.codec.spdy.SpdyDataFrame;
import io.netty.handler.codec.spdy.SpdyFrame;
import io.netty.handler.codec.spdy.SpdyPingFrame;
import io.netty.handler.codec.spdy.SpdyRstStreamFrame;
import io.netty.handler.codec.spdy.SpdySynStreamFrame;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The kubelet's side of {@code kubectl port-forward}. For each connection, kubectl opens two SPDY
 * streams with the same request ID: first one for an error message, then one for the data. All
 * connections use one event loop.
 */
final class PortForwarder extends SimpleChannelInboundHandler<SpdyFrame> {
  private final String podAddress;
  private final Map<String, Integer> errorStreamsByRequest = new HashMap<>();
  private final Map<Integer, Channel> connectionsByDataStream = new HashMap<>();

  PortForwarder(String podAddress) {
    this.podAddress = podAddress;
  }

  @Override
  protected void channelRead0(ChannelHandlerContext kubectl, SpdyFrame frame) {
    switch (frame) {
      case SpdySynStreamFrame stream -> open(kubectl, stream);
      case SpdyDataFrame data -> forward(data);
      case SpdyPingFrame ping -> kubectl.writeAndFlush(ping);
      case SpdyRstStreamFrame reset when connectionsByDataStream.containsKey(reset.streamId()) ->
          connectionsByDataStream.get(reset.streamId()).close();
      default -> {} // Kubernetes uses neither settings nor flow control.
    }
  }

  private void open(ChannelHandlerContext kubectl, SpdySynStreamFrame stream) {
    String request = stream.headers().getAsString("requestid");
    if ("error".equals(stream.headers().getAsString("streamtype"))) {
      errorStreamsByRequest.put(request, stream.streamId());
      accept(kubectl, stream.streamId());
    } else {
      int port = Integer.parseInt(stream.headers().getAsString("port"));
      int errorStream = Objects.requireNonNull(errorStreamsByRequest.remove(request));
      connect(kubectl, port, stream.streamId(), errorStream);
    }
  }

  private void connect(ChannelHandlerContext kubectl, int port, int dataStream, int errorStream) {
    ChannelFuture connecting =
        new Bootstrap()
            .group(kubectl.channel().eventLoop())
            .channel(NioSocketChannel.class)
            .handler(
                new SimpleChannelInboundHandler<ByteBuf>() {
                  @Override
                  protected void channelRead0(ChannelHandlerContext pod, ByteBuf data) {
                    kubectl.writeAndFlush(new DefaultSpdyDataFrame(dataStream, data.retain()));
                  }
                })
            .connect(podAddress, port);
    Channel pod = connecting.channel();
    connectionsByDataStream.put(dataStream, pod);
    // kubectl sends no data before the stream is accepted.
    connecting.addListener(
        result -> {
          accept(kubectl, dataStream);
          String error = result.isSuccess() ? "" : String.valueOf(result.cause().getMessage());
          pod.closeFuture()
              .addListener(
                  _ -> {
                    connectionsByDataStream.remove(dataStream);
                    finish(kubectl, dataStream, "");
                    finish(kubectl, errorStream, error);
                  });
        });
  }

  private void forward(SpdyDataFrame data) {
    if (connectionsByDataStream.get(data.streamId()) instanceof SocketChannel pod) {
      ChannelFuture written = pod.writeAndFlush(data.content().retain());
      if (data.isLast()) {
        written.addListener(_ -> pod.shutdownOutput());
      }
    }
  }

  private static void accept(ChannelHandlerContext kubectl, int stream) {
    var reply = new DefaultSpdySynReplyFrame(stream);
    // Without any header, Netty omits the header count, which kubectl waits for.
    reply.headers().set("server", "kubelet-standin");
    kubectl.writeAndFlush(reply);
  }

  private static void finish(ChannelHandlerContext kubectl, int stream, String text) {
    kubectl.writeAndFlush(
        new DefaultSpdyDataFrame(stream, Unpooled.copiedBuffer(text, UTF_8)).setLast(true));
  }

  @Override
  public void channelInactive(ChannelHandlerContext kubectl) {
    List.copyOf(connectionsByDataStream.values()).forEach(Channel::close);
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext kubectl, Throwable cause) {
    kubectl.close();
  }
}
