package io.kserf.rpc.protocol;

/**
 * Limits what a reader accepts, so that a peer can neither cause large allocations nor nest values
 * deeply.
 *
 * @param messageBytes the maximum size of a header or body
 * @param stringBytes the maximum size of a string or byte array
 * @param elements the maximum number of values in a header or body, at all levels
 * @param depth the maximum nesting of lists and maps
 */
record RpcLimits(int messageBytes, int stringBytes, int elements, int depth) {
  /**
   * The server's limits. They are far above what gossip can carry, so that the agent rejects an
   * oversized event with its own error.
   */
  static final RpcLimits REQUEST = new RpcLimits(1 << 20, 1 << 20, 1 << 16, 8);

  /** The client's limits, which leave room for the member list of the largest cluster. */
  static final RpcLimits RESPONSE = new RpcLimits(64 << 20, 1 << 20, 1 << 22, 8);
}
