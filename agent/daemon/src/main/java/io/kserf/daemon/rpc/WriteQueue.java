package io.kserf.daemon.rpc;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * The messages that are waiting to be written to one client. While the queue is full, adding a
 * response blocks, which also delays the client's next requests. Stream records are dropped
 * instead, so that the thread that produces them never blocks.
 */
final class WriteQueue {
  /** How many records of one stream may wait, as in Serf. */
  static final int STREAM_CAPACITY = 512;

  /** How many bytes may wait in total. An empty queue accepts one message of any length. */
  static final int MAX_BYTES = 8 << 20;

  /**
   * Small messages are combined into writes of up to this size, because each write wakes the
   * client.
   */
  static final int MAX_BATCH_BYTES = 64 * 1024;

  /** The approximate memory overhead of a queued message. */
  private static final int FRAME_OVERHEAD_BYTES = 64;

  private final ReentrantLock lock = new ReentrantLock();

  /** Signals to the writer that there is something to write, or that the queue is closed. */
  private final Condition work = lock.newCondition();

  /** Signals to other threads that something was written, or that the queue is closed. */
  private final Condition progress = lock.newCondition();

  private final Queue<Frame> frames = new ArrayDeque<>();
  private long bytes;
  private @Nullable OutputStream out;
  private boolean writing;
  private boolean closed;
  private volatile long writingSinceNanos;

  private record Frame(byte[] message, @Nullable StreamQueue stream) {
    int cost() {
      return message.length + FRAME_OVERHEAD_BYTES;
    }
  }

  /**
   * The records of one stream, monitor or query. They are held back until the response to the
   * request has been queued.
   */
  final class StreamQueue {
    private final Queue<Frame> held = new ArrayDeque<>();
    private boolean open;
    private int waiting;

    /**
     * Never blocks. Returns false if the record was dropped because the queue is full or closed.
     */
    boolean offer(byte[] record) {
      lock.lock();
      try {
        if (closed || waiting >= STREAM_CAPACITY || exceedsLimit(record)) {
          return false;
        }
        waiting++;
        add(new Frame(record, this), open ? frames : held);
        return true;
      } finally {
        lock.unlock();
      }
    }

    /**
     * Adds the final record, which is never dropped, because the client may be waiting for it.
     * Never blocks.
     */
    void end(byte[] record) {
      lock.lock();
      try {
        if (!closed) {
          waiting++;
          add(new Frame(record, this), open ? frames : held);
        }
      } finally {
        lock.unlock();
      }
    }

    /** Whether the client has disconnected. */
    boolean isClosed() {
      lock.lock();
      try {
        return closed;
      } finally {
        lock.unlock();
      }
    }

    private void open() {
      open = true;
      frames.addAll(held);
      held.clear();
    }
  }

  StreamQueue newStreamQueue() {
    return new StreamQueue();
  }

  /** Sends a response. Blocks while the queue is full, unless the connection is closed. */
  void answer(byte[] response) throws InterruptedException {
    writeOrEnqueue(response, null);
  }

  /**
   * Sends the response to the request that started {@code stream}, and releases the stream's
   * records.
   */
  void answer(byte[] response, StreamQueue stream) throws InterruptedException {
    writeOrEnqueue(response, stream);
  }

  private void writeOrEnqueue(byte[] response, @Nullable StreamQueue opened)
      throws InterruptedException {
    OutputStream idleOutput = null;
    lock.lock();
    try {
      // Held-back records are waiting for this response, so the response must not wait for them.
      while (!closed && !frames.isEmpty() && exceedsLimit(response)) {
        progress.await();
      }
      if (!closed && !writing && frames.isEmpty()) {
        idleOutput = out;
      }
      if (idleOutput == null) {
        add(new Frame(response, null), frames);
      } else {
        beginWriting();
      }
      if (opened != null) {
        opened.open();
      }
    } finally {
      lock.unlock();
    }
    if (idleOutput != null) {
      writeDirectly(idleOutput, response);
    }
  }

  /** Writes a response on the calling thread, which is faster than waking the writer. */
  private void writeDirectly(OutputStream idleOutput, byte[] response) {
    try {
      idleOutput.write(response);
    } catch (IOException e) {
      close(); // The client is gone. The thread that reads from it will notice that too.
    } finally {
      endWriting();
    }
  }

  private boolean exceedsLimit(byte[] message) {
    return bytes > 0 && bytes + message.length > MAX_BYTES;
  }

  private void add(Frame frame, Queue<Frame> queue) {
    queue.add(frame);
    bytes += frame.cost();
    if (!writing) {
      work.signal();
    }
  }

  /**
   * Writes messages until the queue is closed. While this method runs, {@link #answer} writes
   * directly if no other message is waiting. A message is never split between two writes.
   */
  void writeTo(OutputStream out) throws IOException, InterruptedException {
    attach(out);
    for (List<byte[]> batch = nextBatch(); !batch.isEmpty(); batch = nextBatch()) {
      out.write(concatenate(batch));
      endWriting();
    }
  }

  static byte[] concatenate(List<byte[]> messages) {
    if (messages.size() == 1) {
      return messages.getFirst();
    }
    ByteBuffer all = ByteBuffer.allocate(messages.stream().mapToInt(m -> m.length).sum());
    messages.forEach(all::put);
    return all.array();
  }

  private void attach(OutputStream out) {
    lock.lock();
    this.out = out;
    lock.unlock();
  }

  private void beginWriting() {
    writing = true;
    writingSinceNanos = System.nanoTime();
  }

  private void endWriting() {
    lock.lock();
    writing = false;
    if (!frames.isEmpty()) {
      work.signal();
    }
    progress.signalAll();
    lock.unlock();
  }

  /** Waits for messages to write. Returns an empty list once the queue is closed. */
  private List<byte[]> nextBatch() throws InterruptedException {
    lock.lock();
    try {
      while (!closed && (writing || frames.isEmpty())) {
        work.await();
      }
      if (closed) {
        return List.of();
      }
      var batch = new ArrayList<byte[]>();
      int remainingBytes = MAX_BATCH_BYTES;
      while (!frames.isEmpty()
          && (batch.isEmpty() || frames.element().message.length <= remainingBytes)) {
        byte[] message = take();
        batch.add(message);
        remainingBytes -= message.length;
      }
      beginWriting();
      return batch;
    } finally {
      lock.unlock();
    }
  }

  private byte[] take() {
    Frame frame = frames.remove();
    bytes -= frame.cost();
    if (frame.stream != null) {
      frame.stream.waiting--;
    }
    return frame.message;
  }

  /** Waits until everything is written, the connection is closed, or the timeout expires. */
  void flush(Duration timeout) throws InterruptedException {
    lock.lock();
    try {
      long remainingNanos = timeout.toNanos();
      while (remainingNanos > 0 && !closed && (writing || !frames.isEmpty())) {
        remainingNanos = progress.awaitNanos(remainingNanos);
      }
    } finally {
      lock.unlock();
    }
  }

  /** Whether a write has been blocked for longer than {@code limit}. */
  boolean isStuckFor(Duration limit) {
    lock.lock();
    try {
      return writing && System.nanoTime() - writingSinceNanos > limit.toNanos();
    } finally {
      lock.unlock();
    }
  }

  void close() {
    lock.lock();
    try {
      closed = true;
      frames.clear();
      work.signalAll();
      progress.signalAll();
    } finally {
      lock.unlock();
    }
  }
}
