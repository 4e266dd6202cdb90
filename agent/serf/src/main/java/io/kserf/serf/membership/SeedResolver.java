package io.kserf.serf.membership;

import io.kserf.swim.membership.JoinTarget;
import java.util.List;
import java.util.function.Consumer;

/**
 * Resolves the addresses through which a member finds its cluster. Implemented by the shell: it may
 * need DNS, whose answers can change.
 */
@FunctionalInterface
public interface SeedResolver {
  /**
   * Looks up the addresses again, without blocking.
   *
   * @param found called exactly once, on the instance's thread, from within this call or later; an
   *     empty list means that no address is known
   */
  void lookUp(Consumer<List<JoinTarget>> found);
}
