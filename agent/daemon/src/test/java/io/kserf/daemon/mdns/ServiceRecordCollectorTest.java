package io.kserf.daemon.mdns;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.daemon.mdns.ServiceRecordCollector.DiscoveredService;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.channel.socket.DatagramPacket;
import io.netty.handler.codec.dns.DatagramDnsResponse;
import io.netty.handler.codec.dns.DatagramDnsResponseDecoder;
import io.netty.handler.codec.dns.DefaultDnsPtrRecord;
import io.netty.handler.codec.dns.DefaultDnsRawRecord;
import io.netty.handler.codec.dns.DnsRecord;
import io.netty.handler.codec.dns.DnsRecordType;
import io.netty.handler.codec.dns.DnsSection;
import java.net.InetSocketAddress;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ServiceRecordCollectorTest {
  private static final InetSocketAddress ANY_ADDRESS = new InetSocketAddress("10.9.0.1", 5353);
  private static final ServiceNames NAMES = ServiceNames.of("x", "self", "vm");
  private static final String PORT_7946 = "000a00011f0a";

  /** The answer of HashiCorp's agent 0.10.2, running as web1 at 10.9.0.1:7946 on the host vm. */
  private static final String RECORDED =
      "000084000000000400000000075f736572665f78045f746370056c6f63616c00000c0001000000780007"
          + "0477656231c00cc02a0021000100000078000a000a00011f0a02766d00c043000100010000007800040a090001"
          + "c02a0010000100000078001110536572662027782720636c7573746572";

  private final ServiceRecordCollector collector = new ServiceRecordCollector(NAMES);

  private static DnsRecord record(String name, DnsRecordType type, String hex) {
    return new DefaultDnsRawRecord(
        name, type, 120, Unpooled.wrappedBuffer(HexFormat.of().parseHex(hex)));
  }

  private Optional<DiscoveredService> receive(DnsRecord... records) {
    var response = new DatagramDnsResponse(ANY_ADDRESS, ANY_ADDRESS, 0);
    List.of(records).forEach(record -> response.addRecord(DnsSection.ANSWER, record));
    try {
      return collector.add(response);
    } finally {
      response.release();
    }
  }

  @Test
  void anAnswerOfHashiCorpsAgentIsAnAddress() {
    var decoder = new EmbeddedChannel(new DatagramDnsResponseDecoder());
    var bytes = Unpooled.wrappedBuffer(HexFormat.of().parseHex(RECORDED));
    decoder.writeInbound(new DatagramPacket(bytes, ANY_ADDRESS, ANY_ADDRESS));
    DatagramDnsResponse response = decoder.readInbound();
    assertThat(collector.add(response).orElseThrow().address()).contains("10.9.0.1:7946");
    response.release();
    decoder.finishAndReleaseAll();
  }

  @Test
  void missingRecordsMayArriveLater() {
    String web1 = "web1._serf_x._tcp.local.";
    DiscoveredService first =
        receive(new DefaultDnsPtrRecord("_serf_x._tcp.local.", 1, 120, web1)).orElseThrow();
    assertThat(first.address()).isEmpty();
    assertThat(first.markQueried()).isTrue();
    assertThat(first.markQueried()).isFalse();
    assertThat(receive(record(web1, DnsRecordType.SRV, PORT_7946 + "02766d00"))).contains(first);
    assertThat(receive(record("vm.", DnsRecordType.AAAA, "fd77000000000000000000000000000a")))
        .contains(first);
    assertThat(receive(record(web1, DnsRecordType.TXT, "00"))).contains(first);
    assertThat(first.address()).contains("[fd77::a]:7946");
    assertThat(first.markReported()).isTrue();
    assertThat(first.markReported()).isFalse();
  }

  @Test
  void recordsOfAnotherServiceAreDropped() {
    String printer = "printer._ipp._tcp.local.";
    assertThat(
            receive(
                new DefaultDnsPtrRecord("_ipp._tcp.local.", 1, 120, printer),
                record(printer, DnsRecordType.SRV, PORT_7946 + "02766d00"),
                record("vm.", DnsRecordType.A, "0a090001"),
                record(printer, DnsRecordType.TXT, "00")))
        .isEmpty();
  }

  @Test
  void recordsThatAreTooShortAreDropped() {
    String web1 = "web1._serf_x._tcp.local.";
    receive(
        record(web1, DnsRecordType.SRV, "000a"),
        record("vm.", DnsRecordType.A, "0a0900"),
        record(web1, DnsRecordType.TXT, ""));
    assertThat(receive(record(web1, DnsRecordType.TXT, "00")).orElseThrow().address()).isEmpty();
  }

  @Test
  void theNumberOfAgentsInOnePollIsLimited() {
    for (int i = 0; i < ServiceRecordCollector.MAX_SERVICES; i++) {
      assertThat(receive(record("n" + i + "._serf_x._tcp.local.", DnsRecordType.TXT, "00")))
          .isPresent();
    }
    assertThat(receive(record("more._serf_x._tcp.local.", DnsRecordType.TXT, "00"))).isEmpty();
  }
}
