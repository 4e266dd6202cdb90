package io.kserf.daemon.rpc;

import io.kserf.rpc.protocol.RpcEncoder;
import io.kserf.rpc.protocol.RpcResponse;
import io.kserf.serf.SerfMember;
import java.lang.ref.SoftReference;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The body of the answer to {@code members}, encoded once for as long as the list is the same
 * object, as it is while no member changes. One for all connections; thread-safe.
 */
final class MembersBody {
  // Two threads may both encode at the same time; either result may stay.
  private volatile @Nullable SoftReference<Encoded> cached;

  private record Encoded(List<SerfMember> members, byte[] body) {}

  /** Shared: callers must not change it. */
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
