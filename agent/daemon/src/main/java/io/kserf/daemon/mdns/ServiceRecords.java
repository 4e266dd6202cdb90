package io.kserf.daemon.mdns;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.dns.DefaultDnsPtrRecord;
import io.netty.handler.codec.dns.DefaultDnsRawRecord;
import io.netty.handler.codec.dns.DnsQuestion;
import io.netty.handler.codec.dns.DnsRecord;
import io.netty.handler.codec.dns.DnsRecordType;
import java.util.List;

/** The DNS records of this agent: the zone of hashicorp/mdns with one instance. */
final class ServiceRecords {
  private static final int TTL_SECONDS = 120;
  private static final int PRIORITY = 10;
  private static final int WEIGHT = 1;
  private static final int IPV4_BYTES = 4;

  private final ServiceNames names;
  private final byte[] ip;
  private final int port;
  private final byte[] text;

  /**
   * @param ip the agent's address, as 4 or 16 bytes
   */
  ServiceRecords(ServiceNames names, String cluster, byte[] ip, int port) {
    this.names = names;
    this.ip = ip.clone();
    this.port = port;
    text = ("Serf '" + cluster + "' cluster").getBytes(UTF_8);
  }

  /** The records that answer a question; empty if it is not about this agent. */
  List<DnsRecord> answersTo(DnsQuestion question) {
    DnsRecordType type = question.type();
    boolean wantsPointer = type.equals(DnsRecordType.ANY) || type.equals(DnsRecordType.PTR);
    String name = question.name();
    if (wantsPointer && name.equals(ServiceNames.ENUMERATION)) {
      return List.of(pointer(name, names.service()));
    }
    if (wantsPointer && name.equals(names.service())) {
      return List.of(pointer(name, names.instance()), location(), address(), description());
    }
    if (name.equals(names.instance())) {
      return instanceRecords(type);
    }
    return name.equals(names.host()) && type.equals(addressType()) ? List.of(address()) : List.of();
  }

  private List<DnsRecord> instanceRecords(DnsRecordType type) {
    if (type.equals(DnsRecordType.ANY)) {
      return List.of(location(), address(), description());
    }
    if (type.equals(DnsRecordType.SRV)) {
      return List.of(location(), address());
    }
    if (type.equals(DnsRecordType.TXT)) {
      return List.of(description());
    }
    return type.equals(addressType()) ? List.of(address()) : List.of();
  }

  private static DnsRecord pointer(String from, String to) {
    return new DefaultDnsPtrRecord(from, DnsRecord.CLASS_IN, TTL_SECONDS, to);
  }

  private DnsRecord location() {
    ByteBuf content = Unpooled.buffer();
    content.writeShort(PRIORITY).writeShort(WEIGHT).writeShort(port);
    for (String label : names.host().split("\\.")) {
      content.writeByte(label.length());
      ByteBufUtil.writeAscii(content, label);
    }
    content.writeByte(0);
    return record(names.instance(), DnsRecordType.SRV, content);
  }

  private DnsRecord description() {
    ByteBuf content = Unpooled.buffer().writeByte(text.length).writeBytes(text);
    return record(names.instance(), DnsRecordType.TXT, content);
  }

  private DnsRecord address() {
    return record(names.host(), addressType(), Unpooled.copiedBuffer(ip));
  }

  private DnsRecordType addressType() {
    return ip.length == IPV4_BYTES ? DnsRecordType.A : DnsRecordType.AAAA;
  }

  private static DnsRecord record(String name, DnsRecordType type, ByteBuf content) {
    return new DefaultDnsRawRecord(name, type, TTL_SECONDS, content);
  }
}
