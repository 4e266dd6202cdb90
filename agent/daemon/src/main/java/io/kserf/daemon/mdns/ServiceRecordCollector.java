package io.kserf.daemon.mdns;

import io.kserf.swim.Address;
import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.dns.DefaultDnsRecordDecoder;
import io.netty.handler.codec.dns.DnsPtrRecord;
import io.netty.handler.codec.dns.DnsRawRecord;
import io.netty.handler.codec.dns.DnsRecord;
import io.netty.handler.codec.dns.DnsRecordType;
import io.netty.handler.codec.dns.DnsResponse;
import io.netty.handler.codec.dns.DnsSection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Collects agents from the answers to one poll, whose records can arrive in any order. Accepts at
 * most {@value #MAX_SERVICES} names, and ignores other services such as printers. Not thread-safe.
 */
final class ServiceRecordCollector {
  static final int MAX_SERVICES = 256;

  private static final int MIN_SRV_BYTES = 7;
  private static final int IPV4_BYTES = 4;
  private static final int IPV6_BYTES = 16;

  private final ServiceNames names;
  private final Map<String, DiscoveredService> byName = new HashMap<>();

  /** Agents by the name of their machine. If several run on one machine, the newest counts. */
  private final Map<String, DiscoveredService> byHost = new HashMap<>();

  ServiceRecordCollector(ServiceNames names) {
    this.names = names;
  }

  /** The records received so far for one agent. */
  static final class DiscoveredService {
    private final String name;
    private byte @Nullable [] ip;
    private int port;
    private boolean described;

    private boolean queried;
    private boolean reported;

    private DiscoveredService(String name) {
      this.name = name;
    }

    String name() {
      return name;
    }

    /** Marks the missing records as queried; false if they already were. */
    boolean markQueried() {
      boolean first = !queried;
      queried = true;
      return first;
    }

    /** Marks the address as reported; false if it already was. */
    boolean markReported() {
      boolean first = !reported;
      reported = true;
      return first;
    }

    /** {@code IP:PORT}, once address, port and description are known. */
    Optional<String> address() {
      return ip == null || port == 0 || !described
          ? Optional.empty()
          : Optional.of(Address.of(ip, port).toString());
    }
  }

  /** Adds an answer, and returns the agent that it describes. */
  Optional<DiscoveredService> add(DnsResponse response) {
    DiscoveredService about = null;
    for (DnsSection section : new DnsSection[] {DnsSection.ANSWER, DnsSection.ADDITIONAL}) {
      for (int i = 0; i < response.count(section); i++) {
        DiscoveredService service = add(response.<DnsRecord>recordAt(section, i));
        about = service == null ? about : service;
      }
    }
    return Optional.ofNullable(about);
  }

  private @Nullable DiscoveredService add(DnsRecord record) {
    if (record instanceof DnsPtrRecord pointer) {
      return named(ServiceNames.ascii(pointer.hostname()));
    }
    if (!(record instanceof DnsRawRecord raw)) {
      return null;
    }
    DnsRecordType type = record.type();
    ByteBuf content = raw.content();
    if (type.equals(DnsRecordType.SRV) && content.readableBytes() >= MIN_SRV_BYTES) {
      return readLocation(named(record.name()), content.duplicate());
    }
    if (type.equals(DnsRecordType.TXT)) {
      DiscoveredService service = named(record.name());
      if (service != null) {
        service.described = true;
      }
      return service;
    }
    int bytes = content.readableBytes();
    if (type.equals(DnsRecordType.A) && bytes == IPV4_BYTES
        || type.equals(DnsRecordType.AAAA) && bytes == IPV6_BYTES) {
      DiscoveredService service = byHost.get(record.name());
      if (service != null) {
        service.ip = new byte[bytes];
        content.getBytes(content.readerIndex(), service.ip);
      }
      return service;
    }
    return null;
  }

  private @Nullable DiscoveredService readLocation(
      @Nullable DiscoveredService service, ByteBuf content) {
    if (service != null) {
      content.skipBytes(2 * Short.BYTES);
      service.port = content.readUnsignedShort();
      String host = ServiceNames.ascii(DefaultDnsRecordDecoder.decodeName(content));
      if (byHost.size() < MAX_SERVICES || byHost.containsKey(host)) {
        byHost.put(host, service);
      }
    }
    return service;
  }

  private @Nullable DiscoveredService named(String name) {
    DiscoveredService known = byName.get(name);
    if (known != null || !names.isInstance(name) || byName.size() >= MAX_SERVICES) {
      return known;
    }
    var service = new DiscoveredService(name);
    byName.put(name, service);
    return service;
  }
}
