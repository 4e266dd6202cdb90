package io.kserf.serf.membership;

import io.kserf.swim.membership.JoinTarget;
import java.util.List;
import java.util.function.Consumer;

/**
 * Resolves the addresses through which a member finds its cluster. The shell implements this
 * interface, because it may need DNS, whose answers can change.
 */
@FunctionalInterface
public interface SeedResolver {
  /**
   * Resolves the addresses again, without blocking.
   *
   * @param found called exactly once on the instance's thread, during this call or later. An empty
   *     list means that no address is known
   */
  void lookUp(Consumer<List<JoinTarget>> found);
}
