package io.kserf.swim.table;

import io.kserf.swim.Address;
import java.util.Arrays;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What a member announces about itself and rarely changes. Immutable and thread-safe. Instances of
 * one process can share the object, see {@link Identities}.
 */
public final class Identity {
  /**
   * The most characters of a name. A longer one would not fit into a packet with the member's tags.
   */
  public static final int MAX_NAME_CHARS = 512;

  /** Memberlist's limit. Only a forged message can exceed it, and it would fill whole packets. */
  public static final int MAX_META_BYTES = 512;

  private final String name;
  private final Address address;
  private final byte[] meta;
  private final byte[] versions;
  private volatile @Nullable Object view;

  /**
   * @param name unique in the cluster, at most {@link #MAX_NAME_CHARS} long
   * @param address as advertised, in the form received
   * @param meta opaque to membership, at most {@link #MAX_META_BYTES}; the caller must not change
   *     it afterwards
   * @param versions the six protocol numbers as received; the caller must not change them
   *     afterwards
   */
  public Identity(String name, Address address, byte[] meta, byte[] versions) {
    this.name = name;
    this.address = address;
    this.meta = meta;
    this.versions = versions;
  }

  public String name() {
    return name;
  }

  public Address address() {
    return address;
  }

  /** Shared: callers must not change it. */
  public byte[] meta() {
    return meta;
  }

  /** Shared: callers must not change it. */
  public byte[] versions() {
    return versions;
  }

  /**
   * The delegate's decoded form of this identity, cached here so that it is created once and
   * shared, too.
   *
   * @param type the type of the view. Only one view is cached, so all layers that share this
   *     identity must use the same type
   * @param decode a pure function. Two threads may both call it; either result may be cached
   */
  public <V> V view(Class<V> type, Function<Identity, V> decode) {
    Object cached = view;
    if (type.isInstance(cached)) {
      return type.cast(cached);
    }
    V decoded = decode.apply(this);
    view = decoded;
    return decoded;
  }

  @Override
  public boolean equals(@Nullable Object o) {
    return this == o
        || (o instanceof Identity other
            && name.equals(other.name)
            && address.equals(other.address)
            && Arrays.equals(meta, other.meta)
            && Arrays.equals(versions, other.versions));
  }

  @Override
  public int hashCode() {
    return 31 * (31 * name.hashCode() + address.hashCode()) + Arrays.hashCode(meta);
  }

  @Override
  public String toString() {
    return name + " " + address;
  }
}
