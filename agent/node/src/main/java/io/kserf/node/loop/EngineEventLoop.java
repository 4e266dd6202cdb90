package io.kserf.node.loop;

import io.kserf.serf.SerfException;
import io.kserf.swim.SwimException;
import io.kserf.swim.runtime.CompletionHandler;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.nio.NioEventLoop;
import io.netty.channel.nio.NioEventLoopGroup;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The single thread that a member's engine runs on. Other threads use this class to run tasks
 * there.
 */
public final class EngineEventLoop {
  private static final long TERMINATION_SECONDS = 2;

  private final EventLoop loop;
  private final @Nullable EventLoopGroup own;
  private final Set<CompletableFuture<?>> pendingCalls = ConcurrentHashMap.newKeySet();
  private volatile boolean closed;

  private EngineEventLoop(EventLoop loop, @Nullable EventLoopGroup own) {
    this.loop = loop;
    this.own = own;
  }

  /** Uses a loop of the {@code shared} group, or a new daemon thread if the group is null. */
  public static EngineEventLoop of(String memberName, @Nullable EventLoopGroup shared) {
    if (shared == null) {
      UnsafeWarning.avoid();
      var ownGroup =
          new NioEventLoopGroup(1, new DefaultThreadFactory("kserf-" + memberName, true));
      return new EngineEventLoop(ownGroup.next(), ownGroup);
    }
    if (shared.next() instanceof NioEventLoop loop) {
      return new EngineEventLoop(loop, null);
    }
    throw new SerfException(
        "eventLoopGroup %s is not an NIO group (pass a NioEventLoopGroup)".formatted(shared));
  }

  public EventLoop netty() {
    return loop;
  }

  /** Runs {@code task} on the loop and returns its result. May be called on the loop itself. */
  public <T extends @Nullable Object> T call(Supplier<T> task) {
    if (loop.inEventLoop()) {
      return task.get();
    }
    return await(done -> done.succeeded(task.get()));
  }

  /** Runs {@code task} on the loop and waits until it is done. May be called on the loop. */
  public void run(Runnable task) {
    call(
        () -> {
          task.run();
          return true;
        });
  }

  /** Runs {@code task} on the loop later. Does nothing if the loop has stopped. */
  public void post(Runnable task) {
    try {
      loop.execute(task);
    } catch (RejectedExecutionException e) {
      // The loop has stopped, so nobody is waiting for the task.
    }
  }

  /** Starts {@code operation} on the loop and waits until it completes. */
  public <T extends @Nullable Object> T await(Consumer<CompletionHandler<T>> operation) {
    requireOtherThread();
    return awaitResult(start(operation));
  }

  /** Waits for the future, and throws its failure as a {@link SerfException}. */
  public static <T extends @Nullable Object> T awaitResult(Future<T> future) {
    try {
      return future.get();
    } catch (ExecutionException e) {
      // Wrap the cause, whose stack trace shows another thread instead of the caller.
      Throwable cause = future.exceptionNow();
      throw new SerfException(String.valueOf(cause.getMessage()), cause);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new SerfException("interrupted while waiting for the member", e);
    }
  }

  /**
   * Starts {@code operation} on the loop without waiting. The future completes on the loop, or
   * fails if the loop stops first.
   */
  public <T extends @Nullable Object> CompletableFuture<T> start(
      Consumer<CompletionHandler<T>> operation) {
    var answer = new CompletableFuture<T>();
    pendingCalls.add(answer);
    answer.whenComplete((result, e) -> pendingCalls.remove(answer));
    try {
      if (closed) {
        throw new RejectedExecutionException();
      }
      loop.execute(() -> begin(operation, answer));
    } catch (RejectedExecutionException e) {
      answer.completeExceptionally(closedException());
    }
    return answer;
  }

  /** Throws an {@link IllegalStateException} on the loop, which must never wait for itself. */
  public void requireOtherThread() {
    if (loop.inEventLoop()) {
      throw new IllegalStateException(
          "this call blocks, so it would deadlock the member's event loop:"
              + " make it from another thread");
    }
  }

  private static <T extends @Nullable Object> void begin(
      Consumer<CompletionHandler<T>> operation, CompletableFuture<T> answer) {
    try {
      operation.accept(
          new CompletionHandler<>() {
            @Override
            public void succeeded(T result) {
              answer.complete(result);
            }

            @Override
            public void failed(SwimException cause) {
              answer.completeExceptionally(cause);
            }
          });
    } catch (SerfException | SwimException e) {
      answer.completeExceptionally(e);
    } catch (Throwable e) { // Includes errors, because the caller would otherwise wait forever.
      answer.completeExceptionally(
          new SerfException("internal error: " + e + " (please report it)", e));
    }
  }

  private static SerfException closedException() {
    return new SerfException("this member is closed");
  }

  /**
   * Fails all pending calls, and stops the thread if the member owns it. The future completes when
   * the thread has exited or, on a shared loop, when the file descriptors of closed channels have
   * been released.
   */
  public CompletableFuture<Void> close() {
    closed = true;
    pendingCalls.forEach(answer -> answer.completeExceptionally(closedException()));
    var ended = new CompletableFuture<Void>();
    try {
      // The JDK frees the descriptor of a closed channel in the selector's next round.
      var last =
          own == null
              ? loop.schedule(() -> {}, 1, TimeUnit.MILLISECONDS)
              : own.shutdownGracefully(0, TERMINATION_SECONDS, TimeUnit.SECONDS);
      last.addListener(_ -> ended.complete(null));
    } catch (RejectedExecutionException e) {
      // The shared group has already been shut down, and its selectors with it.
      ended.complete(null);
    }
    return ended;
  }
}
