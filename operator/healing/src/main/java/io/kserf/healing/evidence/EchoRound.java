package io.kserf.healing.evidence;

import io.kserf.healing.evidence.GrayFailure.Kind;
import io.kserf.rpc.protocol.RpcRequest;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The nodes that take part in one round of {@link LargePacketProbes} and {@link ServiceProbes}.
 *
 * @param number counts the rounds
 * @param canaries the canaries of the nodes that are Ready
 * @param observers those whose agents answer and whose networks have no known fault
 * @param nodes the latest diagnoses, by name
 * @param healedFor the faults for which Nodes are being healed, by UID
 */
record EchoRound(
    long number,
    List<Canary> canaries,
    List<Canary> observers,
    Map<String, ? extends KnownNode> nodes,
    Map<String, Kind> healedFor) {

  private static final int ROUNDS_PER_SWEEP = 3;

  /** Passes each batch that is due to the next observer. */
  void sweep(BiConsumer<Canary, List<Canary>> probe) {
    int size = canaries.size();
    int batches = Math.ceilDiv(size, RpcRequest.ProbeAddresses.MAX_ADDRESSES);
    int rounds = Math.min(batches, ROUNDS_PER_SWEEP);
    for (int batch = (int) (number % rounds); batch < batches; batch += rounds) {
      var observer = observers.get(Math.floorMod(number / rounds + batch, observers.size()));
      var targets =
          IntStream.iterate(batch, index -> index < size, index -> index + batches)
              .mapToObj(canaries::get);
      probe.accept(observer, targets.filter(it -> !it.equals(observer)).toList());
    }
  }

  /** Returns all observers, starting at any position. */
  Stream<Canary> observersFrom(long position) {
    return IntStream.range(0, observers.size())
        .mapToObj(index -> observers.get(Math.floorMod(position + index, observers.size())));
  }

  String zoneOf(Canary canary) {
    return nodes.get(canary.node()) instanceof KnownNode node ? node.zone() : "";
  }

  /** Whether the node's condition or its healing names this fault. */
  boolean isReported(Canary canary, Kind kind) {
    return nodes.get(canary.node()) instanceof KnownNode node
        && (healedFor.get(node.uid()) == kind
            || ReportedCondition.showsDegraded(node.node(), kind));
  }
}
