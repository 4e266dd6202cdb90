package io.kserf.rpc;

import io.kserf.rpc.SingleResponse.Body;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The commands of an agent. Each method sends its request and returns at once; the result converts
 * the answer.
 *
 * @param timeout from the request until the answer
 */
record AgentCommands(RequestSender sender, Duration timeout) {
  private static final int RPC_VERSION = 1;

  /** An agent answers only after it has announced the leave to its cluster. */
  private static final Duration LEAVE_TIMEOUT = Duration.ofMinutes(1);

  PendingCall<Void> handshake() {
    return sendForAck(new RpcRequest.Handshake(RPC_VERSION));
  }

  PendingCall<Void> authenticate(String key) {
    return sendForAck(new RpcRequest.Auth(key));
  }

  PendingCall<List<RpcMember>> members() {
    return sendForBody(new RpcRequest.Members(), body -> ResponseBodies.memberList(body).members());
  }

  PendingCall<List<RpcMember>> members(Map<String, String> tags, String status, String name) {
    var request = new RpcRequest.MembersFiltered(tags, status, name);
    return sendForBody(request, body -> ResponseBodies.memberList(body).members());
  }

  PendingCall<Integer> join(List<String> addresses, boolean replay) {
    return send(
        new RpcRequest.Join(addresses, replay),
        Body.ALWAYS,
        message -> {
          message.requireSuccess();
          return ResponseBodies.joined(message.requireBody()).num();
        });
  }

  PendingCall<Void> userEvent(String name, byte[] payload, boolean coalesce) {
    return sendForAck(new RpcRequest.Event(name, payload, coalesce));
  }

  PendingCall<Void> leave() {
    return new AgentCommands(sender, LEAVE_TIMEOUT).sendForAck(new RpcRequest.Leave());
  }

  PendingCall<Void> forceLeave(String node, boolean prune) {
    return sendForAck(new RpcRequest.ForceLeave(node, prune));
  }

  PendingCall<Void> tags(Map<String, String> set, List<String> delete) {
    return sendForAck(new RpcRequest.Tags(set, delete));
  }

  PendingCall<RpcKeys> installKey(String key) {
    return changeKeys(new RpcRequest.InstallKey(key));
  }

  PendingCall<RpcKeys> useKey(String key) {
    return changeKeys(new RpcRequest.UseKey(key));
  }

  PendingCall<RpcKeys> removeKey(String key) {
    return changeKeys(new RpcRequest.RemoveKey(key));
  }

  PendingCall<Void> setEncryption(List<String> keys, boolean acceptClear, boolean sendClear) {
    return sendForAck(new RpcRequest.SetEncryption(keys, acceptClear, sendClear));
  }

  private PendingCall<RpcKeys> changeKeys(RpcRequest request) {
    return send(
        request,
        Body.ALWAYS,
        message -> {
          var change = ResponseBodies.keysChanged(message.requireBody());
          return new RpcKeys(
              message.error(),
              Map.of(),
              Map.of(),
              change.messages(),
              change.numNodes(),
              change.numResp(),
              change.numErr());
        });
  }

  PendingCall<RpcKeys> gatherKeys() {
    return send(
        new RpcRequest.ListKeys(),
        Body.ALWAYS,
        message -> {
          var keys = ResponseBodies.keysListed(message.requireBody());
          return new RpcKeys(
              message.error(),
              keys.keys(),
              keys.primaryKeys(),
              keys.messages(),
              keys.numNodes(),
              keys.numResp(),
              keys.numErr());
        });
  }

  PendingCall<Map<String, Map<String, String>>> stats() {
    return sendForBody(new RpcRequest.Stats(), body -> ResponseBodies.stats(body).sections());
  }

  PendingCall<Optional<RpcCoordinate>> coordinate(String node) {
    return sendForBody(
        new RpcRequest.GetCoordinate(node), body -> ResponseBodies.coordinate(body).coordinate());
  }

  PendingCall<RpcPortProbe> probePort(List<String> nodes, int port, List<String> addressTags) {
    return sendForBody(
        new RpcRequest.ProbePort(nodes, port, addressTags),
        body -> ResponseBodies.portProbed(body).probe());
  }

  PendingCall<RpcComparison> compareViews() {
    return sendForBody(
        new RpcRequest.CompareViews(), body -> ResponseBodies.viewsCompared(body).comparison());
  }

  PendingCall<Long> lamportTime() {
    return sendForBody(new RpcRequest.LamportTime(), body -> body.u64("LTime"));
  }

  PendingCall<HandlerSync.Report> syncHandlers(RpcRequest.SyncHandlers request) {
    return sendForBody(request, HandlerSync::readReport);
  }

  PendingCall<Void> respond(long queryId, byte[] payload) {
    return sendForAck(new RpcRequest.Respond(queryId, payload));
  }

  /**
   * Begins a stream, monitor or query. The call completes when it has started.
   *
   * @param startResponse as in {@link PendingCall#send}
   */
  PendingCall<Void> subscribe(
      RpcRequest request, ResponseHandler handler, SingleResponse startResponse) {
    return PendingCall.send(
        sender, request, handler, startResponse, timeout, AgentCommands::success);
  }

  static RpcRequest query(RpcQuery query) {
    return new RpcRequest.Query(
        query.name(),
        query.payload(),
        query.filterNodes(),
        query.filterTags(),
        query.requestAck(),
        query.relayFactor(),
        query.timeout(),
        query.event());
  }

  private <T> PendingCall<T> sendForBody(RpcRequest request, Function<MsgpackStruct, T> converter) {
    return send(request, Body.ON_SUCCESS, message -> converter.apply(message.requireBody()));
  }

  private PendingCall<Void> sendForAck(RpcRequest request) {
    return send(request, Body.NEVER, AgentCommands::success);
  }

  @SuppressWarnings("NullAway") // Void has no other value.
  private static Void success(SingleResponse.Message message) {
    message.requireSuccess();
    return null;
  }

  private <T> PendingCall<T> send(
      RpcRequest request, Body body, Function<SingleResponse.Message, T> converter) {
    return PendingCall.send(sender, request, body, timeout, converter);
  }
}
