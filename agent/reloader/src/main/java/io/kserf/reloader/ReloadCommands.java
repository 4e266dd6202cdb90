package io.kserf.reloader;

import io.kserf.privileged.MutualTlsServer;
import io.kserf.rpc.RpcException;
import io.kserf.rpc.protocol.ReloadRpc;
import io.kserf.rpc.protocol.ReloadRpc.Outcome;
import io.kserf.rpc.protocol.ReloadRpc.Result;
import io.kserf.rpc.protocol.ReloadRpc.Target;
import io.kserf.rpc.protocol.RpcRequest;
import io.kserf.rpc.protocol.RpcResponse;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Executes the operator's commands. It remembers the last reload of each pod, so that an operator
 * which has missed a response can repeat the request without causing a second reload. Thread-safe.
 */
public final class ReloadCommands implements MutualTlsServer.Commands, AutoCloseable {
  private final PodVolumes volumes;
  private final VolumeWatch watch;
  private final ContainerProcesses processes;
  private final Consumer<String> log;
  private final Map<Key, LastReload> lastReloads = new ConcurrentHashMap<>();

  private record Key(String handler, String podUid) {}

  /** Its lock is held during a reload. */
  private static final class LastReload {
    RpcRequest.@Nullable ReloadPod executed;
    Result result = Result.tryAgain("");
    ContainerProcesses.@Nullable ProcessInfo signalled;

    boolean answers(RpcRequest.ReloadPod request) {
      return executed != null
          && executed.target().equals(request.target())
          && executed.filesVersion().equals(request.filesVersion())
          && switch (result.outcome()) {
            case SUCCEEDED -> true;
            case FAILED -> executed.settingsVersion().equals(request.settingsVersion());
            case TRY_AGAIN, UNKNOWN -> false;
          };
    }
  }

  /**
   * @param pods the directory {@code pods} of the kubelet
   * @param proc where the proc file system is mounted
   * @throws IOException if the kernel refuses an inotify instance
   */
  public ReloadCommands(Path pods, Path proc, Consumer<String> log) throws IOException {
    this.log = log;
    volumes = new PodVolumes(pods, InstantSource.system());
    watch = new VolumeWatch(volumes);
    processes = new ContainerProcesses(proc);
  }

  @Override
  public RpcResponse.Body execute(RpcRequest request) throws InterruptedException {
    return switch (request) {
      case RpcRequest.WatchVolumes it -> watch.awaitChange(it.targets(), it.knownVersion());
      case RpcRequest.ReloadPod it -> reload(it);
      case RpcRequest.CheckPod it -> check(it);
      default -> throw RpcException.refusal(RpcRequest.Unsupported.ERROR);
    };
  }

  private Result reload(RpcRequest.ReloadPod request) throws InterruptedException {
    var target = request.target();
    lastReloads.keySet().removeIf(key -> !volumes.hasPod(key.podUid()));
    if (!volumes.hasPod(target.podUid())) {
      return Result.tryAgain("the pod is no longer on its node");
    }
    var last =
        lastReloads.computeIfAbsent(
            new Key(request.handler(), target.podUid()), _ -> new LastReload());
    synchronized (last) {
      if (last.answers(request)) {
        return last.result;
      }
      if (!volumes.read(target).version().equals(request.snapshotVersion())) {
        return Result.tryAgain("the files have changed again");
      }
      last.signalled = null;
      var result =
          switch (request.action()) {
            case ReloadRpc.Http http -> PodRequests.send(http);
            case ReloadRpc.Signal signal -> signal(target, signal, last);
          };
      last.executed = request;
      last.result = result;
      if (result.outcome() != Outcome.TRY_AGAIN) {
        log.accept(
            "SerfHandler %s has told the pod with UID %s to reload"
                .formatted(request.handler(), target.podUid()));
      }
      return result;
    }
  }

  private Result signal(Target target, ReloadRpc.Signal signal, LastReload last) {
    try {
      var process = processes.find(target, signal.program());
      processes.signal(target, process, signal.name());
      last.signalled = process;
      return Result.SUCCEEDED;
    } catch (IOException e) {
      return Result.tryAgain(String.valueOf(e.getMessage()));
    }
  }

  /**
   * The kubelet needs a second to report an exit, and several probe periods to report that a pod is
   * not ready.
   */
  private Result check(RpcRequest.CheckPod request) throws InterruptedException {
    if (lastReloads.get(new Key(request.handler(), request.podUid())) instanceof LastReload last) {
      synchronized (last) {
        if (last.signalled != null && !processes.isAlive(last.signalled)) {
          return Result.failed("the process has exited after the signal");
        }
      }
    }
    return request.probe().isEmpty()
        ? Result.SUCCEEDED
        : PodRequests.probe(URI.create(request.probe()));
  }

  @Override
  public void close() throws IOException {
    watch.close();
  }
}
