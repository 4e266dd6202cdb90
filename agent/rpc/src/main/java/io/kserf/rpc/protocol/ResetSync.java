package io.kserf.rpc.protocol;

import java.util.List;
import java.util.Map;

/**
 * The bodies of the {@code sync-resets} command, a Kserf extension. The operator uses it to tell
 * {@code kserf reset-connections} which nodes to watch. Agents do not support this command.
 */
public final class ResetSync {
  private static final int MAX_PROBLEM_LENGTH = 500;

  private ResetSync() {}

  /**
   * @param probes IP addresses with ports
   * @param pods address ranges in CIDR notation
   * @param isEnforced false if connections to this node are only counted
   * @param isDegraded whether to probe the node although its member may be alive
   * @param sparedPorts the server ports whose connections are left alone
   */
  public record Node(
      String name,
      List<String> probes,
      List<String> pods,
      boolean isEnforced,
      boolean isDegraded,
      List<Integer> sparedPorts) {}

  /**
   * @param problem why the receiver would not reset its connections if another node failed now;
   *     empty if it would
   * @param resets the number of connections reset since the last request, by the dead node
   */
  public record Report(String problem, Map<String, Integer> resets) implements RpcResponse.Body {}

  static void write(MsgpackEncoder out, RpcRequest.SyncResets request) {
    out.struct(4).field("Base", request.base()).name("Nodes").list(request.nodes().size());
    for (Node node : request.nodes()) {
      out.struct(6)
          .field("Degraded", node.isDegraded())
          .field("Enforce", node.isEnforced())
          .field("Name", node.name())
          .strings("Pods", node.pods())
          .strings("Probes", node.probes())
          .ports("SparedPorts", node.sparedPorts());
    }
    out.strings("Removed", request.removed()).field("Version", request.version());
  }

  static void write(MsgpackEncoder out, Report report) {
    out.struct(2).field("Problem", report.problem()).countMap("Resets", report.resets());
  }

  static RpcRequest.SyncResets readRequest(MsgpackStruct body) {
    var nodes = body.structs("Nodes").stream().map(ResetSync::readNode).toList();
    return new RpcRequest.SyncResets(
        body.string("Base"), body.string("Version"), nodes, body.strings("Removed"));
  }

  private static Node readNode(MsgpackStruct node) {
    return new Node(
        node.string("Name"),
        node.strings("Probes"),
        node.strings("Pods"),
        node.bool("Enforce"),
        node.bool("Degraded"),
        node.ports("SparedPorts"));
  }

  /** The problem is shortened, because the operator shows it in a status. */
  static Report readReport(MsgpackStruct body) {
    String problem = body.string("Problem");
    return new Report(
        problem.substring(0, Math.min(problem.length(), MAX_PROBLEM_LENGTH)),
        body.countMap("Resets"));
  }
}
