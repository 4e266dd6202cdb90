package io.kserf.rpc.protocol;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The body of a response or record. Every message from an agent has a header with an error text and
 * a sequence number. For some commands, a body follows.
 */
public sealed interface RpcResponse permits RpcResponse.Body, RpcEvent, RpcQueryRecord {
  /** Any body other than an event or a query record. */
  sealed interface Body extends RpcResponse
      permits Joined,
          MemberList,
          Keys,
          Stats,
          Coordinate,
          RpcAddressProbe,
          RpcPortProbe,
          Sent,
          RpcComparison,
          LogLine,
          HandlerSync.Report,
          ResetSync.Report,
          ReloadRpc.Report,
          ReloadRpc.Result {}

  /**
   * The response to {@link RpcRequest.Join}, even if the join failed.
   *
   * @param num the number of members that were contacted
   */
  record Joined(int num) implements Body {}

  /** The response to {@link RpcRequest.Members} and {@link RpcRequest.MembersFiltered}. */
  record MemberList(List<RpcMember> members) implements Body {}

  /**
   * The response to every key command, even if the command failed.
   *
   * @param keys for {@link RpcRequest.ListKeys}, the number of nodes that have each base64 key;
   *     null for other commands, as on the wire
   * @param primaryKeys the number of nodes that encrypt with each key; HashiCorp's agents do not
   *     send it
   * @param messages what individual nodes reported, by node name
   */
  record Keys(
      @Nullable Map<String, Integer> keys,
      Map<String, Integer> primaryKeys,
      Map<String, String> messages,
      int numErr,
      int numNodes,
      int numResp)
      implements Body {}

  /**
   * @param sections the values by section, then by key
   */
  record Stats(Map<String, Map<String, String>> sections) implements Body {}

  /** The coordinate is empty if the agent does not know it. */
  record Coordinate(Optional<RpcCoordinate> coordinate) implements Body {}

  /**
   * The response to {@link RpcRequest.LamportTime}. The time is 0 if the connection has sent
   * nothing.
   */
  record Sent(long lamportTime) implements Body {}

  /**
   * A record of {@link RpcRequest.Monitor}.
   *
   * @param log one line, without the line terminator
   */
  record LogLine(String log) implements Body {}
}
