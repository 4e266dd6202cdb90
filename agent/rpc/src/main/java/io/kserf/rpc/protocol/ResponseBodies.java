package io.kserf.rpc.protocol;

import java.util.List;
import java.util.Optional;

/** Encodes and decodes the bodies of responses and records. */
final class ResponseBodies {
  private static final RpcCoordinate NO_COORDINATE = new RpcCoordinate(List.of(), 0, 0, 0);

  private ResponseBodies() {}

  static void write(MsgpackEncoder out, RpcResponse body) {
    switch (body) {
      case RpcResponse.Joined b -> out.struct(1).field("Num", b.num());
      case RpcResponse.MemberList b -> members(out.struct(1), b.members());
      case RpcResponse.Keys b -> keys(out, b);
      case RpcResponse.Stats b -> {
        out.struct(b.sections().size());
        b.sections().forEach(out::stringMap);
      }
      case RpcResponse.Coordinate b -> coordinate(out, b.coordinate());
      case RpcPortProbe b ->
          out.struct(4)
              .strings("Answering", b.answering())
              .strings("AnsweringPartly", b.answeringPartly())
              .strings("Silent", b.silent())
              .strings("Unknown", b.unknown());
      case RpcAddressProbe b ->
          out.struct(2).strings("Late", b.late()).strings("Prompt", b.prompt());
      case RpcComparison b -> comparison(out, b);
      case RpcResponse.Sent b -> out.struct(1).unsigned("LTime", b.lamportTime());
      case HandlerSync.Report b -> HandlerSync.write(out, b);
      case ResetSync.Report b -> ResetSync.write(out, b);
      case ReloadRpc.Report b -> ReloadRpc.write(out, b);
      case ReloadRpc.Result b -> ReloadRpc.write(out, b);
      case RpcResponse.LogLine b -> out.struct(1).field("Log", b.log());
      case RpcEvent record -> record(out, record);
      case RpcQueryRecord.Ack b -> answer(out, b.from(), new byte[0], "ack");
      case RpcQueryRecord.Response b -> answer(out, b.from(), b.payload(), "response");
      case RpcQueryRecord.Done _ -> answer(out, "", new byte[0], "done");
    }
  }

  private static void keys(MsgpackEncoder out, RpcResponse.Keys body) {
    boolean hasPrimaryKeys = !body.primaryKeys().isEmpty();
    out.struct(hasPrimaryKeys ? 6 : 5);
    if (body.keys() == null) {
      out.nil("Keys");
    } else {
      out.countMap("Keys", body.keys());
    }
    out.stringMap("Messages", body.messages())
        .field("NumErr", body.numErr())
        .field("NumNodes", body.numNodes())
        .field("NumResp", body.numResp());
    if (hasPrimaryKeys) {
      out.countMap("PrimaryKeys", body.primaryKeys());
    }
  }

  private static void coordinate(MsgpackEncoder out, Optional<RpcCoordinate> coordinate) {
    RpcCoordinate c = coordinate.orElse(NO_COORDINATE);
    out.struct(2)
        .name("Coord")
        .struct(4)
        .field("Adjustment", c.adjustment())
        .field("Error", c.error())
        .field("Height", c.height())
        .doubles("Vec", c.vec())
        .field("Ok", coordinate.isPresent());
  }

  private static void comparison(MsgpackEncoder out, RpcComparison c) {
    out.struct(3).name("Groups").list(c.groups().size());
    for (RpcComparison.Group group : c.groups()) {
      out.struct(2).stringMap("Alive", group.alive()).strings("Members", group.members());
    }
    out.strings("Lines", c.lines()).stringMap("Silent", c.silent());
  }

  private static void record(MsgpackEncoder out, RpcEvent record) {
    switch (record) {
      case RpcEvent.Members r -> members(out.struct(2).field("Event", r.event()), r.members());
      case RpcEvent.User r ->
          out.struct(5)
              .field("Coalesce", r.coalesce())
              .field("Event", "user")
              .unsigned("LTime", r.lamportTime())
              .field("Name", r.name())
              .field("Payload", r.payload());
      case RpcEvent.Query r ->
          out.struct(5)
              .field("Event", "query")
              .unsigned("ID", r.id())
              .unsigned("LTime", r.lamportTime())
              .field("Name", r.name())
              .field("Payload", r.payload());
    }
  }

  private static void answer(MsgpackEncoder out, String from, byte[] payload, String type) {
    out.struct(3).field("From", from).field("Payload", payload).field("Type", type);
  }

  private static void members(MsgpackEncoder out, List<RpcMember> members) {
    out.name("Members").list(members.size());
    for (RpcMember m : members) {
      boolean hasFailureCause = !m.failureCause().isEmpty();
      out.struct(11 + (hasFailureCause ? 1 : 0) + (m.isUnreachable() ? 1 : 0))
          .field("Addr", m.addr())
          .field("DelegateCur", m.delegateCur())
          .field("DelegateMax", m.delegateMax())
          .field("DelegateMin", m.delegateMin());
      if (hasFailureCause) {
        out.field("FailureCause", m.failureCause());
      }
      out.field("Name", m.name())
          .field("Port", m.port())
          .field("ProtocolCur", m.protocolCur())
          .field("ProtocolMax", m.protocolMax())
          .field("ProtocolMin", m.protocolMin())
          .field("Status", m.status())
          .stringMap("Tags", m.tags());
      if (m.isUnreachable()) {
        out.field("Unreachable", true);
      }
    }
  }

  static RpcResponse.Joined joined(MsgpackStruct body) {
    return new RpcResponse.Joined(body.i32("Num"));
  }

  static RpcResponse.MemberList memberList(MsgpackStruct body) {
    return new RpcResponse.MemberList(members(body));
  }

  static RpcResponse.Keys keys(MsgpackStruct body) {
    return new RpcResponse.Keys(
        body.has("Keys") ? body.countMap("Keys") : null,
        body.countMap("PrimaryKeys"),
        body.stringMap("Messages"),
        body.i32("NumErr"),
        body.i32("NumNodes"),
        body.i32("NumResp"));
  }

  static RpcResponse.Stats stats(MsgpackStruct body) {
    return new RpcResponse.Stats(body.sections());
  }

  static RpcResponse.Coordinate coordinate(MsgpackStruct body) {
    if (!body.bool("Ok")) {
      return new RpcResponse.Coordinate(Optional.empty());
    }
    MsgpackStruct c = body.struct("Coord");
    return new RpcResponse.Coordinate(
        Optional.of(
            new RpcCoordinate(
                c.doubles("Vec"), c.f64("Error"), c.f64("Adjustment"), c.f64("Height"))));
  }

  static RpcPortProbe portProbed(MsgpackStruct body) {
    return new RpcPortProbe(
        body.strings("Answering"),
        body.strings("AnsweringPartly"),
        body.strings("Silent"),
        body.strings("Unknown"));
  }

  static RpcAddressProbe addressesProbed(MsgpackStruct body) {
    return new RpcAddressProbe(body.strings("Prompt"), body.strings("Late"));
  }

  static RpcComparison viewsCompared(MsgpackStruct body) {
    List<RpcComparison.Group> groups =
        body.structs("Groups").stream()
            .map(
                group ->
                    new RpcComparison.Group(group.strings("Members"), group.stringMap("Alive")))
            .toList();
    return new RpcComparison(groups, body.strings("Lines"), body.stringMap("Silent"));
  }

  static RpcResponse.LogLine logLine(MsgpackStruct body) {
    return new RpcResponse.LogLine(body.string("Log"));
  }

  static RpcEvent record(MsgpackStruct body) {
    String event = body.string("Event");
    return switch (event) {
      case "user" ->
          new RpcEvent.User(
              body.u64("LTime"), body.string("Name"), body.bytes("Payload"), body.bool("Coalesce"));
      case "query" ->
          new RpcEvent.Query(
              body.u64("ID"), body.u64("LTime"), body.string("Name"), body.bytes("Payload"));
      default -> new RpcEvent.Members(event, members(body));
    };
  }

  static RpcQueryRecord answer(MsgpackStruct body) {
    String type = body.string("Type");
    return switch (type) {
      case "ack" -> new RpcQueryRecord.Ack(body.string("From"));
      case "response" -> new RpcQueryRecord.Response(body.string("From"), body.bytes("Payload"));
      case "done" -> new RpcQueryRecord.Done();
      default ->
          throw new MalformedRpcException(
              "query.Type: '%s' is not a known record type".formatted(type));
    };
  }

  private static List<RpcMember> members(MsgpackStruct body) {
    return body.structs("Members").stream().map(ResponseBodies::member).toList();
  }

  private static RpcMember member(MsgpackStruct m) {
    return new RpcMember(
        m.string("Name"),
        m.bytes("Addr"),
        m.u16("Port"),
        m.stringMap("Tags"),
        m.string("Status"),
        m.string("FailureCause"),
        m.u8("ProtocolMin"),
        m.u8("ProtocolMax"),
        m.u8("ProtocolCur"),
        m.u8("DelegateMin"),
        m.u8("DelegateMax"),
        m.u8("DelegateCur"),
        m.bool("Unreachable"));
  }
}
