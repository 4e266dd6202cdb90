package io.kserf.swim.table;

import io.kserf.swim.Address;
import java.util.Arrays;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The data that a member announces about itself, which rarely changes. It is immutable and
 * thread-safe, so the instances in a process can share it; see {@link Identities}.
 */
public final class Identity {
  /**
   * The maximum length of a name. A longer name would not fit into a packet with the member's tags.
   */
  public static final int MAX_NAME_CHARS = 512;

  /** Memberlist's limit for metadata. Only a forged message can exceed it. */
  public static final int MAX_META_BYTES = 512;

  private final String name;
  private final Address address;
  private final byte[] meta;
  private final byte[] versions;
  private volatile @Nullable Object view;

  /**
   * @param name a name that is unique in the cluster, of at most {@link #MAX_NAME_CHARS} characters
   * @param address the advertised address, in the form in which it was received
   * @param meta opaque metadata of at most {@link #MAX_META_BYTES} bytes, which the caller must not
   *     modify afterwards
   * @param versions the six protocol versions as received, which the caller must not modify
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

  /** The array is shared, so callers must not modify it. */
  public byte[] meta() {
    return meta;
  }

  /** The array is shared, so callers must not modify it. */
  public byte[] versions() {
    return versions;
  }

  /**
   * Returns the delegate's decoded form of this identity. It is cached here, so that it is created
   * once and shared with the identity.
   *
   * @param type the type of the view. Only one view is cached, so all layers that share this
   *     identity must use the same type
   * @param decode a pure function. If two threads call it concurrently, either result may be cached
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
