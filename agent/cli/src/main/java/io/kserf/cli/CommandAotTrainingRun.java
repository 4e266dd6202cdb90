package io.kserf.cli;

import io.kserf.cli.command.CommandConsole;
import io.kserf.cli.terminal.ProcessInterrupts;
import io.kserf.rpc.protocol.RpcCall;
import io.kserf.rpc.protocol.RpcEncoder;
import io.kserf.rpc.protocol.RpcMember;
import io.kserf.rpc.protocol.RpcRequest;
import io.kserf.rpc.protocol.RpcRequestReader;
import io.kserf.rpc.protocol.RpcResponse;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Runs commands against a fake agent while the JVM records an AOT cache, which makes later commands
 * faster. {@code agent/bin/kserf-aot} runs it.
 */
public final class CommandAotTrainingRun {
  private static final byte[] IP = {127, 0, 0, 1};
  private static final RpcMember MEMBER =
      new RpcMember("aot", IP, 7946, Map.of("a", "b"), "alive", "", 1, 5, 2, 2, 5, 4, false);

  private CommandAotTrainingRun() {}

  public static void main(String... ignored) throws IOException {
    try (var listener = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Thread.ofPlatform().daemon().start(() -> serve(listener));
      String agent = "-rpc-addr=127.0.0.1:" + listener.getLocalPort();
      var console = CommandConsole.ofProcess(new ProcessInterrupts());
      int failures = 0;
      for (List<String> words :
          List.of(
              List.of("members", agent),
              List.of("members", "-format=json", agent),
              List.of("info", agent),
              List.of("event", agent, "aot-training"),
              List.of("leave", agent))) {
        failures += new Cli(console).run(words);
      }
      Runtime.getRuntime().halt(failures);
    }
  }

  private static void serve(ServerSocket listener) {
    while (!listener.isClosed()) {
      try (Socket client = listener.accept()) {
        var requests = new RpcRequestReader(client.getInputStream());
        OutputStream out = client.getOutputStream();
        for (Optional<RpcCall> call = requests.next(); call.isPresent(); call = requests.next()) {
          out.write(answer(call.get()));
        }
      } catch (IOException e) {
        // The client has disconnected.
      }
    }
  }

  private static byte[] answer(RpcCall call) {
    return switch (call.request()) {
      case RpcRequest.Members _, RpcRequest.MembersFiltered _ ->
          RpcEncoder.response(call.seq(), "", new RpcResponse.MemberList(List.of(MEMBER)));
      case RpcRequest.Stats _ ->
          RpcEncoder.response(
              call.seq(), "", new RpcResponse.Stats(Map.of("agent", Map.of("name", "aot"))));
      default -> RpcEncoder.response(call.seq(), "");
    };
  }
}
