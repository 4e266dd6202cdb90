package io.kserf.rpc.protocol;

/**
 * What a reader accepts, so that a peer can neither make it allocate much more than was sent, nor
 * nest values deeply.
 *
 * @param messageBytes of one header or body
 * @param stringBytes of one string or byte array in it
 * @param elements values in it, counted through all levels
 * @param depth levels of lists and maps
 */
record RpcLimits(int messageBytes, int stringBytes, int elements, int depth) {
  /**
   * For servers: far above what gossip can carry, so that too large a message reaches the agent,
   * which rejects it with its own error.
   */
  static final RpcLimits REQUEST = new RpcLimits(1 << 20, 1 << 20, 1 << 16, 8);

  /** For clients: room for the members of the largest cluster. */
  static final RpcLimits RESPONSE = new RpcLimits(64 << 20, 1 << 20, 1 << 22, 8);
}
