package io.kserf.discovery.testing;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/** Calls a service on four threads, every 20 ms each, while one server goes down. */
public final class ClientRun {
  private static final int THREADS = 4;
  private static final Duration PAUSE = Duration.ofMillis(20);
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  /** How many calls are made before the fault, and after the client has noticed it. */
  private static final int CALLS_AROUND = 100;

  private final Client client;
  private final List<Thread> threads = new ArrayList<>();
  private final Queue<Call> calls = new ConcurrentLinkedQueue<>();

  /** The {@link System#nanoTime} at which the client removed the server, or 0 until then. */
  private final AtomicLong noticed = new AtomicLong();

  private volatile boolean stopped;

  private record Call(long nanos, String error) {}

  private ClientRun(Client client) {
    this.client = client;
    for (int i = 0; i < THREADS; i++) {
      threads.add(Thread.ofPlatform().daemon().start(this::run));
    }
  }

  /**
   * Starts another server and takes it down while all clients call the service. Returns one report
   * per client.
   */
  public static List<ClientReport> during(
      ServerFault fault, WebServers servers, List<Client> clients) throws InterruptedException {
    WebServer server = servers.start();
    for (Client client : clients) {
      await(() -> client.servers().getAsInt() == WebServers.STAYING + 1);
    }
    List<ClientRun> runs = clients.stream().map(ClientRun::new).toList();
    try {
      runs.forEach(ClientRun::awaitMoreCalls);
      long begin = System.nanoTime();
      server.undergo(fault);
      for (ClientRun run : runs) {
        await(() -> run.noticed.get() != 0);
        run.awaitMoreCalls();
      }
      if (fault == ServerFault.DRAINED) {
        server.close();
        runs.forEach(ClientRun::awaitMoreCalls);
      }
      var reports = new ArrayList<ClientReport>();
      for (ClientRun run : runs) {
        reports.add(run.stop(fault, begin));
      }
      return reports;
    } finally {
      runs.forEach(run -> run.stopped = true);
    }
  }

  private void run() {
    while (!stopped) {
      long begin = System.nanoTime();
      String error = "";
      try {
        client.call().call();
      } catch (Exception e) {
        error = e.toString();
      }
      calls.add(new Call(System.nanoTime() - begin, error));
      if (client.servers().getAsInt() == WebServers.STAYING) {
        noticed.compareAndSet(0, System.nanoTime());
      }
      pause();
    }
  }

  private void awaitMoreCalls() {
    int target = calls.size() + CALLS_AROUND;
    await(() -> calls.size() >= target);
  }

  private static void await(BooleanSupplier condition) {
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() > deadline) {
        throw new AssertionError("not so within " + TIMEOUT);
      }
      pause();
    }
  }

  private static void pause() {
    try {
      Thread.sleep(PAUSE);
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  private ClientReport stop(ServerFault fault, long begin) throws InterruptedException {
    stopped = true;
    for (Thread thread : threads) {
      thread.join();
    }
    var errors = new TreeMap<String, Integer>();
    long slowest = 0;
    for (Call call : calls) {
      slowest = Math.max(slowest, call.nanos());
      if (!call.error().isEmpty()) {
        errors.merge(call.error(), 1, Integer::sum);
      }
    }
    return new ClientReport(
        client.name(),
        fault,
        calls.size(),
        errors,
        Duration.ofNanos(slowest),
        Duration.ofNanos(noticed.get() - begin));
  }
}
