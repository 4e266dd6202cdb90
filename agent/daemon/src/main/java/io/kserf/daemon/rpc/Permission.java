package io.kserf.daemon.rpc;

import io.kserf.rpc.protocol.RpcRequest;

/** What a client may do. */
enum Permission {
  /** Nothing, until it shows a token. */
  NONE,
  /** Commands that change nothing, return no secret, and start no handler. */
  READ,
  ALL;

  /** Whether an authenticated client may send this request. */
  boolean allows(RpcRequest request) {
    return this == ALL || onlyReads(request);
  }

  private static boolean onlyReads(RpcRequest request) {
    return switch (request) {
      case RpcRequest.Members _,
          RpcRequest.MembersFiltered _,
          RpcRequest.Stats _,
          RpcRequest.GetCoordinate _,
          RpcRequest.StreamEvents _,
          RpcRequest.Monitor _ ->
          true;
      // These concern only the connection itself.
      case RpcRequest.Handshake _, RpcRequest.Auth _, RpcRequest.Stop _, RpcRequest.Unsupported _ ->
          true;
      // A query runs handlers on other members, and the list of keys holds the keys.
      case RpcRequest.Query _, RpcRequest.ListKeys _ -> false;
      case RpcRequest.Event _,
          RpcRequest.ForceLeave _,
          RpcRequest.Join _,
          RpcRequest.Tags _,
          RpcRequest.Respond _,
          RpcRequest.Leave _,
          RpcRequest.InstallKey _,
          RpcRequest.UseKey _,
          RpcRequest.RemoveKey _,
          RpcRequest.SetEncryption _,
          RpcRequest.ProbePort _,
          RpcRequest.SyncHandlers _,
          RpcRequest.LamportTime _,
          RpcRequest.CompareViews _ ->
          false;
    };
  }
}
