package io.kserf.daemon.mdns;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.dns.DatagramDnsQuery;
import io.netty.handler.codec.dns.DatagramDnsResponse;
import io.netty.handler.codec.dns.DnsOpCode;
import io.netty.handler.codec.dns.DnsQuestion;
import io.netty.handler.codec.dns.DnsRecord;
import io.netty.handler.codec.dns.DnsSection;
import java.util.ArrayList;
import java.util.List;

/**
 * Answers questions directly to the sender, as Serf does. Sends at most {@value
 * #MAX_ANSWERS_PER_SECOND} answers per second, and reads only the first {@value #MAX_QUESTIONS}
 * questions of a packet.
 */
final class Responder extends SimpleChannelInboundHandler<DatagramDnsQuery> {
  static final int MAX_ANSWERS_PER_SECOND = 100;
  static final int MAX_QUESTIONS = 4;

  /** Flag in a question's class: the sender wants a unicast answer. */
  private static final int UNICAST_FLAG = 0x8000;

  private final ServiceRecords records;
  private final RateLimiter rateLimiter = new RateLimiter(MAX_ANSWERS_PER_SECOND);

  Responder(ServiceRecords records) {
    this.records = records;
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, DatagramDnsQuery query) {
    if (!query.opCode().equals(DnsOpCode.QUERY)) {
      return;
    }
    var multicast = new ArrayList<DnsRecord>();
    var unicast = new ArrayList<DnsRecord>();
    int questions = Math.min(query.count(DnsSection.QUESTION), MAX_QUESTIONS);
    for (int i = 0; i < questions; i++) {
      DnsQuestion question = query.recordAt(DnsSection.QUESTION, i);
      List<DnsRecord> answers = (question.dnsClass() & UNICAST_FLAG) == 0 ? multicast : unicast;
      answers.addAll(records.answersTo(question));
    }
    answer(context, query, multicast, 0);
    answer(context, query, unicast, query.id());
  }

  private void answer(
      ChannelHandlerContext context, DatagramDnsQuery query, List<DnsRecord> answers, int id) {
    if (answers.isEmpty() || !rateLimiter.tryAcquire(System.nanoTime())) {
      return;
    }
    var response = new DatagramDnsResponse(query.recipient(), query.sender(), id);
    response.setAuthoritativeAnswer(true);
    answers.forEach(record -> response.addRecord(DnsSection.ANSWER, record));
    context.writeAndFlush(response);
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    // Ignore invalid questions, which any host can send.
  }
}
