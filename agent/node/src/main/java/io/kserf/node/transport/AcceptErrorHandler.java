package io.kserf.node.transport;

import io.kserf.swim.Log;
import io.kserf.swim.runtime.RateLimitedLog;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.concurrent.TimeUnit;

/**
 * Logs a failed accept with memberlist's message instead of Netty's. Then it pauses accepting,
 * because the usual cause, too many open files, would otherwise keep the event loop busy.
 */
final class AcceptErrorHandler extends ChannelInboundHandlerAdapter {
  private final RateLimitedLog log;

  AcceptErrorHandler(RateLimitedLog log) {
    this.log = log;
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    log.log(
        Log.Level.ERR, () -> "memberlist: Error accepting TCP connection: " + cause.getMessage());
    var config = context.channel().config().setAutoRead(false);
    context.executor().schedule(() -> config.setAutoRead(true), 1, TimeUnit.SECONDS);
  }
}
