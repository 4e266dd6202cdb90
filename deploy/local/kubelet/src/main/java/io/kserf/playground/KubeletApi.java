package io.kserf.playground;

import static io.netty.handler.codec.http.HttpVersion.HTTP_1_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.handler.codec.spdy.SpdyFrameCodec;
import io.netty.handler.codec.spdy.SpdyVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers the requests that the API server sends to a kubelet for {@code kubectl logs} and {@code
 * kubectl port-forward}. Like the playground's etcd, it trusts every process of this machine.
 */
final class KubeletApi extends SimpleChannelInboundHandler<FullHttpRequest> {
  private static final Logger LOG = LoggerFactory.getLogger(KubeletApi.class.getName());
  private static final Pattern PATH =
      Pattern.compile("/(containerLogs|portForward)/([a-z0-9-]+)/([a-z0-9.-]+)(/.*)?");
  private static final Set<String> LOG_PARAMETERS = Set.of("follow", "tailLines", "stream");
  private static final String NOT_STARTED = "the pod has not started: see kubectl describe pod";

  /** For {@code kubectl exec} and {@code attach}, the API server passes on only a Status. */
  private static final String UNSUPPORTED =
      """
      {"apiVersion": "v1", "kind": "Status", "status": "Failure", "code": 400,
       "message": "the playground runs no containers: only logs and port-forward work"}""";

  private static final int FOLLOW_INTERVAL_MILLIS = 200;

  private final StandInOptions options;
  private final PodRunner pods;

  KubeletApi(StandInOptions options, PodRunner pods) {
    this.options = options;
    this.pods = pods;
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, FullHttpRequest request)
      throws IOException {
    var uri = new QueryStringDecoder(request.uri());
    Matcher path = PATH.matcher(uri.path());
    if (!path.matches()) {
      refuse(context, UNSUPPORTED);
    } else if (path.group(1).equals("portForward")) {
      pods.addressOf(path.group(2), path.group(3))
          .ifPresentOrElse(
              address -> forwardPorts(context, address), () -> refuse(context, NOT_STARTED));
    } else {
      sendLog(context, options.log(path.group(2), path.group(3)), uri.parameters());
    }
  }

  private static void sendLog(
      ChannelHandlerContext context, Path log, Map<String, List<String>> parameters)
      throws IOException {
    if (!LOG_PARAMETERS.containsAll(parameters.keySet())) {
      refuse(context, "the playground supports only --follow and --tail for logs");
      return;
    }
    if (!Files.exists(log)) {
      refuse(context, NOT_STARTED);
      return;
    }
    var response = new DefaultHttpResponse(HTTP_1_1, HttpResponseStatus.OK);
    HttpUtil.setTransferEncodingChunked(response, true);
    context.write(response);
    List<String> tail = parameters.get("tailLines");
    long start =
        tail == null ? 0 : startOfTail(Files.readAllBytes(log), Long.parseLong(tail.getFirst()));
    sendFrom(context, log, start, parameters.containsKey("follow"));
  }

  /** Returns the offset of the last lines. */
  static int startOfTail(byte[] log, long lines) {
    int start = log.length;
    for (long line = 0; line < lines && start > 0; line++) {
      do {
        start--;
      } while (start > 0 && log[start - 1] != '\n');
    }
    return start;
  }

  private static void sendFrom(
      ChannelHandlerContext context, Path log, long start, boolean follow) {
    byte[] added;
    try (var file = Files.newInputStream(log)) {
      file.skipNBytes(start);
      added = file.readAllBytes();
    } catch (IOException e) {
      context.pipeline().fireExceptionCaught(e);
      return;
    }
    context.writeAndFlush(new DefaultHttpContent(Unpooled.wrappedBuffer(added)));
    if (follow && context.channel().isActive()) {
      Runnable next = () -> sendFrom(context, log, start + added.length, true);
      context.executor().schedule(next, FOLLOW_INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
    } else {
      context.writeAndFlush(LastHttpContent.EMPTY_LAST_CONTENT);
    }
  }

  private void forwardPorts(ChannelHandlerContext context, String podAddress) {
    var response = new DefaultFullHttpResponse(HTTP_1_1, HttpResponseStatus.SWITCHING_PROTOCOLS);
    response
        .headers()
        .set("Connection", "Upgrade")
        .set("Upgrade", "SPDY/3.1")
        .set("X-Stream-Protocol-Version", "portforward.k8s.io");
    context.writeAndFlush(response);
    var pipeline = context.pipeline();
    pipeline.addLast(new SpdyFrameCodec(SpdyVersion.SPDY_3_1), new PortForwarder(podAddress));
    pipeline.remove(this).remove(HttpObjectAggregator.class);
    pipeline.remove(HttpServerCodec.class);
  }

  /** The API server shows the user the text of a response with status 400. */
  private static void refuse(ChannelHandlerContext context, String reason) {
    var response =
        new DefaultFullHttpResponse(
            HTTP_1_1, HttpResponseStatus.BAD_REQUEST, Unpooled.copiedBuffer(reason, UTF_8));
    response.headers().set("Content-Type", "text/plain").set("Connection", "close");
    HttpUtil.setContentLength(response, response.content().readableBytes());
    context.writeAndFlush(response).addListener(ChannelFutureListener.CLOSE);
  }

  /** Most errors are normal: agents probe this port, and close the connection at once. */
  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    LOG.debug("a request to the kubelet port failed", cause);
    context.close();
  }
}
