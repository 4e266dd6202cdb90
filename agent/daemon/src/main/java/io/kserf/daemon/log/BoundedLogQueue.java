package io.kserf.daemon.log;

import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/**
 * A queue of lines for a reader that may be slow or hang. Adding a line never blocks: if the queue
 * is full, the line is dropped and counted, and the count becomes a line when there is room again.
 *
 * @param <T> a line
 */
final class BoundedLogQueue<T> implements AutoCloseable {
  /** The last line often says why the agent exits, so a starved writer must have time for it. */
  private static final long CLOSE_WAIT_MILLIS = 5_000;

  /** An empty element marks the end. */
  private final BlockingQueue<Optional<T>> lines;

  private final LongFunction<T> droppedLine;
  private final Thread writer;
  private long dropped;

  /**
   * Starts the writer. It is a platform thread, because a blocked virtual thread would pin one of
   * the few carrier threads.
   *
   * @param capacity the maximum number of queued lines
   * @param output writes a line, and may block
   * @param flush called whenever the queue is empty, and on close
   * @param droppedLine creates the line that reports how many lines were dropped
   */
  BoundedLogQueue(
      int capacity,
      String threadName,
      Consumer<? super T> output,
      Runnable flush,
      LongFunction<T> droppedLine) {
    lines = new LinkedBlockingQueue<>(capacity);
    this.droppedLine = droppedLine;
    writer = Thread.ofPlatform().daemon().name(threadName).start(() -> write(output, flush));
  }

  synchronized void add(T line) {
    if (!lines.offer(Optional.of(line))) {
      dropped++;
    } else if (dropped > 0 && lines.offer(Optional.of(droppedLine.apply(dropped)))) {
      dropped = 0;
    }
  }

  private void write(Consumer<? super T> output, Runnable flush) {
    try {
      for (Optional<T> line = lines.take(); line.isPresent(); line = lines.take()) {
        output.accept(line.get());
        if (lines.isEmpty()) {
          flush.run();
        }
      }
    } catch (InterruptedException e) {
      // Interrupted before everything was written.
    }
    flush.run();
  }

  /** Waits up to five seconds for the queued lines to be written. */
  @Override
  public void close() {
    try {
      if (lines.offer(Optional.empty(), CLOSE_WAIT_MILLIS, TimeUnit.MILLISECONDS)) {
        writer.join(CLOSE_WAIT_MILLIS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
