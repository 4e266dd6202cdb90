package io.kserf.daemon.rpc;

import io.kserf.rpc.protocol.RpcEncoder;
import io.kserf.rpc.protocol.RpcResponse;
import io.kserf.serf.SerfMember;
import java.lang.ref.SoftReference;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Caches the encoded response to {@code members}. The member list stays the same object until a
 * member changes, so the cache compares by identity. All connections share one instance.
 * Thread-safe.
 */
final class MembersBody {
  // Two threads may encode at the same time. It does not matter which result is kept.
  private volatile @Nullable SoftReference<Encoded> cached;

  private record Encoded(List<SerfMember> members, byte[] body) {}

  /** Returns a shared array, which callers must not modify. */
  byte[] of(List<SerfMember> members) {
    SoftReference<Encoded> kept = cached;
    Encoded encoded = kept == null ? null : kept.get();
    if (encoded == null || encoded.members != members) {
      encoded = new Encoded(members, encode(members));
      cached = new SoftReference<>(encoded);
    }
    return encoded.body;
  }

  private static byte[] encode(List<SerfMember> members) {
    return RpcEncoder.body(new RpcResponse.MemberList(RpcMembers.of(members)));
  }
}
