package io.kserf.daemon;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kserf.node.Serf;
import io.kserf.node.SerfConfig;
import io.kserf.node.address.HostInterface;
import io.kserf.rpc.protocol.RpcCall;
import io.kserf.rpc.protocol.RpcEncoder;
import io.kserf.rpc.protocol.RpcRequest;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Runs an agent briefly while the JVM builds an AOT cache for {@code agent/bin/kserf-aot}. All
 * sockets use free loopback ports.
 */
final class AotTrainingRun {
  private static final String HOST = "127.0.0.1:";
  private static final String KEY = "JSLwTNLLnJJNo3ZF1kwGxqEj63v+Myd0lLS0X/u80lM=";

  private static final Duration DEADLINE = Duration.ofSeconds(60);
  private static final int FAILED = 1;

  /**
   * The ports are chosen before the agent opens them, so they come from below the range that the
   * kernel assigns to other sockets. Concurrent training runs are kept apart by their process IDs.
   */
  private static final int FIRST_PORT = 12_000;

  private static final int PORT_BLOCKS = 2_000;
  private static final int PORTS_PER_BLOCK = 3;

  private final int firstPort = freePortBlock();
  private final String gossip = HOST + firstPort;
  private final int rpcPort = firstPort + 1;
  private final int httpPort = firstPort + 2;

  private AotTrainingRun() throws IOException {}

  /**
   * Returns the agent's exit code.
   *
   * @param words the agent's arguments; only the presence of {@code -http-addr} counts, not its
   *     value
   */
  static int run(List<String> words) {
    try {
      return new AotTrainingRun().runAgent(words.contains("-http-addr"));
    } catch (Exception e) {
      System.out.println("the training run failed: " + e);
      return FAILED;
    }
  }

  private static int freePortBlock() throws IOException {
    long pid = ProcessHandle.current().pid();
    for (int i = 0; i < PORT_BLOCKS; i++) {
      int first = FIRST_PORT + Math.floorMod(pid + i, PORT_BLOCKS) * PORTS_PER_BLOCK;
      if (IntStream.range(first, first + PORTS_PER_BLOCK).allMatch(AotTrainingRun::isFree)) {
        return first;
      }
    }
    throw new IOException("found no free ports on the loopback address");
  }

  private static boolean isFree(int port) {
    try (var _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  private int runAgent(boolean http) throws Exception {
    // Loads the classes for address detection, which this agent would otherwise skip.
    if (HostInterface.all().isEmpty()) {
      throw new IllegalStateException("this host has no network interface");
    }
    var output = new Output();
    var agent = new FutureTask<>(() -> AgentMain.run(agentArguments(http), output, System.err));
    Thread.ofPlatform().daemon().name("kserf-aot-training").start(agent);
    if (!output.agentRuns.await(DEADLINE.toSeconds(), TimeUnit.SECONDS)) {
      throw new IllegalStateException(
          "the agent has not started after " + DEADLINE.toSeconds() + " s");
    }
    useAgent(http);
    return agent.get(DEADLINE.toSeconds(), TimeUnit.SECONDS);
  }

  /** Prints to standard output, and detects the line that reports a running agent. */
  private static final class Output extends PrintStream {
    private final CountDownLatch agentRuns = new CountDownLatch(1);

    Output() {
      super(new FileOutputStream(FileDescriptor.out), true, UTF_8);
    }

    @Override
    public void println(String line) {
      super.println(line);
      if (line.contains("Serf agent running!")) {
        agentRuns.countDown();
      }
    }
  }

  private List<String> agentArguments(boolean http) {
    var words =
        new ArrayList<>(
            List.of("-node=aot-training", "-bind=" + gossip, "-rpc-addr=" + HOST + rpcPort));
    words.addAll(List.of("-encrypt=" + KEY, "-tag", "role=aot-training"));
    words.add("-event-handler=user=true");
    if (http) {
      words.add("-http-addr=" + HOST + httpPort);
    }
    return words;
  }

  private void useAgent(boolean http) throws IOException {
    var config = SerfConfig.lan().name("visitor").bind(HOST + 0).encryptKey(KEY);
    try (var visitor = Serf.create(config)) {
      visitor.join(List.of(gossip));
      visitor.userEvent("aot-training", new byte[0], true);
      if (http) {
        get("/q/health/live");
        get("/q/health/ready");
        get("/metrics");
      }
      sendRpc(
          new RpcRequest.Handshake(1),
          new RpcRequest.StreamEvents("*"),
          new RpcRequest.Join(List.of(visitor.localMember().address().toString()), false),
          new RpcRequest.Members(),
          new RpcRequest.Stats(),
          new RpcRequest.Event("aot-training", new byte[0], true),
          new RpcRequest.Leave());
    }
  }

  /** Avoids the RPC client, so that its classes stay out of the agent's AOT cache. */
  private void sendRpc(RpcRequest... requests) throws IOException {
    try (var socket = new Socket(InetAddress.getLoopbackAddress(), rpcPort)) {
      for (int i = 0; i < requests.length; i++) {
        socket.getOutputStream().write(RpcEncoder.request(new RpcCall(i, requests[i])));
      }
      socket.getInputStream().readAllBytes();
    }
  }

  private void get(String path) throws IOException {
    try (var socket = new Socket(InetAddress.getLoopbackAddress(), httpPort)) {
      String request = "GET " + path + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n";
      socket.getOutputStream().write(request.getBytes(UTF_8));
      socket.getInputStream().readAllBytes();
    }
  }
}
