package io.kserf.swim.table;

/**
 * Shares equal {@link Identity} objects between the instances of one process, so that a member
 * takes memory only once. Implemented by the shell.
 *
 * <p>Called when an identity changes, on the thread of the instance: an implementation for several
 * threads must be thread-safe. Names come from the network, so it must release unused identities.
 */
@FunctionalInterface
public interface Identities {
  /** Returns an equal identity: the shared one, if there is one. */
  Identity shared(Identity identity);

  /** Shares nothing: every instance keeps its own objects. */
  static Identities unshared() {
    return identity -> identity;
  }
}
