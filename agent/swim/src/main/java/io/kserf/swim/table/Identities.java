package io.kserf.swim.table;

/**
 * Shares equal {@link Identity} objects between the instances in one process, so that each member
 * is stored only once. The shell implements this interface.
 *
 * <p>An instance calls it on its own thread whenever an identity changes, so an implementation that
 * serves several threads must be thread-safe. Names come from the network, so it must also release
 * unused identities.
 */
@FunctionalInterface
public interface Identities {
  /** Returns an equal identity, preferring one that is already shared. */
  Identity shared(Identity identity);

  /** Returns an implementation that lets every instance keep its own objects. */
  static Identities unshared() {
    return identity -> identity;
  }
}
