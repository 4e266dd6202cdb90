package io.kserf.node;

import io.kserf.node.loop.EngineEventLoop;
import io.kserf.serf.SerfMember;
import java.lang.ref.SoftReference;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Caches the list of all members that this one knows until one of them changes, as it is read far
 * more often than that. So callers seldom wait for the loop, and get the same list object until
 * something changes. The garbage collector may free the list when memory is short: a process may
 * run a thousand members that each know thousands.
 *
 * <p>The loop drops the list as part of the change. So a caller that has waited for a change on the
 * loop gets a list that contains it.
 */
final class MemberListCache {
  private final EngineEventLoop loop;
  private final Supplier<List<SerfMember>> source;
  private volatile @Nullable SoftReference<List<SerfMember>> cachedMembers;
  private boolean closed; // on the loop only

  /**
   * @param source reads the members from the engine, on the loop
   */
  MemberListCache(EngineEventLoop loop, Supplier<List<SerfMember>> source) {
    this.loop = loop;
    this.source = source;
  }

  /** Waits for the loop if a member has changed since the last call. */
  List<SerfMember> members() {
    SoftReference<List<SerfMember>> reference = cachedMembers;
    List<SerfMember> members = reference == null ? null : reference.get();
    return members == null ? loop.call(this::refresh) : members;
  }

  private List<SerfMember> refresh() {
    List<SerfMember> members = source.get();
    if (!closed) {
      cachedMembers = new SoftReference<>(members);
    }
    return members;
  }

  /** On the loop. */
  void invalidate() {
    cachedMembers = null;
  }

  /** On the loop. From now on all calls go to the loop, which rejects them when it has ended. */
  void close() {
    closed = true;
    cachedMembers = null;
  }
}
