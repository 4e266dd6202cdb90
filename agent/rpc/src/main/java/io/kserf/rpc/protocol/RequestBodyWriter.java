package io.kserf.rpc.protocol;

/** Writes the bodies of requests. */
final class RequestBodyWriter {
  private RequestBodyWriter() {}

  static void write(MsgpackEncoder out, RpcRequest request) {
    switch (request) {
      case RpcRequest.Handshake r -> out.struct(1).field("Version", r.version());
      case RpcRequest.Auth r -> out.struct(1).field("AuthKey", r.authKey());
      case RpcRequest.Event r -> event(out, r);
      case RpcRequest.ForceLeave r ->
          out.struct(2).field("Node", r.node()).field("Prune", r.prune());
      case RpcRequest.Join r ->
          out.struct(2).strings("Existing", r.existing()).field("Replay", r.replay());
      case RpcRequest.MembersFiltered r ->
          out.struct(3)
              .field("Name", r.name())
              .field("Status", r.status())
              .stringMap("Tags", r.tags());
      case RpcRequest.Tags r ->
          out.struct(2).strings("DeleteTags", r.deleteTags()).stringMap("Tags", r.tags());
      case RpcRequest.StreamEvents r -> out.struct(1).field("Type", r.type());
      case RpcRequest.Monitor r -> out.struct(1).field("LogLevel", r.logLevel());
      case RpcRequest.Stop r -> out.struct(1).unsigned("Stop", r.seq());
      case RpcRequest.Query r -> query(out, r);
      case RpcRequest.Respond r ->
          out.struct(2).unsigned("ID", r.id()).field("Payload", r.payload());
      case RpcRequest.InstallKey r -> out.struct(1).field("Key", r.key());
      case RpcRequest.UseKey r -> out.struct(1).field("Key", r.key());
      case RpcRequest.RemoveKey r -> out.struct(1).field("Key", r.key());
      case RpcRequest.SetEncryption r ->
          out.struct(3)
              .field("AcceptClear", r.acceptClear())
              .strings("Keys", r.keys())
              .field("SendClear", r.sendClear());
      case RpcRequest.GetCoordinate r -> out.struct(1).field("Node", r.node());
      case RpcRequest.ProbePort r ->
          out.struct(3)
              .strings("AddressTags", r.addressTags())
              .strings("Nodes", r.nodes())
              .field("Port", r.port());
      case RpcRequest.ProbeAddresses r -> out.struct(1).strings("Addresses", r.addresses());
      case RpcRequest.ProbeEcho r ->
          out.struct(2).strings("Addresses", r.addresses()).field("Large", r.large());
      case RpcRequest.SyncHandlers r -> HandlerSync.write(out, r);
      case RpcRequest.SyncResets r -> ResetSync.write(out, r);
      case RpcRequest.WatchVolumes r -> ReloadRpc.write(out, r);
      case RpcRequest.ReloadPod r -> ReloadRpc.write(out, r);
      case RpcRequest.CheckPod r -> ReloadRpc.write(out, r);
      case RpcRequest.Members _,
          RpcRequest.LamportTime _,
          RpcRequest.Leave _,
          RpcRequest.ListKeys _,
          RpcRequest.Stats _,
          RpcRequest.CompareViews _,
          RpcRequest.Unsupported _ -> {}
    }
  }

  /** Encodes a plain query to exactly the bytes that Serf's clients send. */
  private static void query(MsgpackEncoder out, RpcRequest.Query r) {
    out.struct(r.event() ? 8 : 7);
    if (r.event()) {
      out.field("Event", true);
    }
    out.strings("FilterNodes", r.filterNodes())
        .stringMap("FilterTags", r.filterTags())
        .field("Name", r.name())
        .field("Payload", r.payload())
        .field("RelayFactor", r.relayFactor())
        .field("RequestAck", r.requestAck())
        .field("Timeout", r.timeout().toNanos());
  }

  private static void event(MsgpackEncoder out, RpcRequest.Event r) {
    out.struct(r.id().isEmpty() ? 3 : 4).field("Coalesce", r.coalesce());
    if (!r.id().isEmpty()) {
      out.field("IdempotencyKey", r.id());
    }
    out.field("Name", r.name()).field("Payload", r.payload());
  }
}
