package io.kserf.serf.wire;

import io.kserf.swim.Address;
import io.kserf.swim.MalformedMessageException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Reads the rings that members of Loki, Mimir and Tempo gossip. A ring says which instance has
 * which data. Each is a {@code KeyValuePair} of Grafana's dskit, with a {@code ring.Desc} inside.
 */
public final class DskitRings {
  private static final String RING_CODEC = "ringDesc";
  private static final long ACTIVE = 0;

  private DskitRings() {}

  /**
   * The addresses of the instances that are ACTIVE, by {@code INSTANCE in RING}. Those with a host
   * name instead of an address are left out.
   *
   * @param userState of a member's answer
   */
  public static Map<String, Address> activeInstances(byte[] userState) {
    var instances = new HashMap<String, Address>();
    var in = ByteBuffer.wrap(userState);
    try {
      while (in.hasRemaining()) {
        var pair = ProtobufFields.read(ProtobufFields.slice(in, in.getInt()));
        if (pair.text(3).equals(RING_CODEC)) {
          for (ByteBuffer value : pair.all(2)) {
            var ring = ProtobufFields.read(ByteBuffer.wrap(Snappy.decompress(value)));
            ring.all(1).forEach(entry -> addIfActive(pair.text(1), entry, instances));
          }
        }
      }
    } catch (BufferUnderflowException e) {
      throw new MalformedMessageException("its rings break off");
    }
    return instances;
  }

  private static void addIfActive(String ring, ByteBuffer entry, Map<String, Address> instances) {
    var named = ProtobufFields.read(entry);
    for (ByteBuffer value : named.all(2)) {
      var instance = ProtobufFields.read(value);
      if (instance.number(3) == ACTIVE) {
        address(instance.text(1))
            .ifPresent(address -> instances.put(named.text(1) + " in " + ring, address));
      }
    }
  }

  private static Optional<Address> address(String text) {
    try {
      return Optional.of(Address.parse(text));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
