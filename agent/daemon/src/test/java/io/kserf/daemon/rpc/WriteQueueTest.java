package io.kserf.daemon.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class WriteQueueTest {
  private static final Duration DEADLINE = Duration.ofMinutes(1);

  private final WriteQueue writeQueue = new WriteQueue();
  private final List<Integer> written = Collections.synchronizedList(new ArrayList<>());

  private static byte[] message(int value) {
    return new byte[] {(byte) value};
  }

  /** Starts a client that reads everything. */
  private void write() {
    writeTo(
        new OutputStream() {
          @Override
          public void write(int b) {
            written.add(b);
          }
        });
  }

  private Thread writeTo(OutputStream client) {
    return Thread.ofVirtual()
        .start(
            () -> {
              try {
                writeQueue.writeTo(client);
              } catch (IOException | InterruptedException e) {
                throw new AssertionError(e);
              }
            });
  }

  @AfterEach
  void close() {
    writeQueue.close();
  }

  @Test
  void recordsFollowTheAnswerThatOpensTheirStream() throws InterruptedException {
    WriteQueue.StreamQueue stream = writeQueue.newStreamQueue();
    assertThat(stream.offer(message(2))).isTrue();
    writeQueue.answer(message(0));
    writeQueue.answer(message(1), stream);
    stream.offer(message(3));
    write();
    writeQueue.flush(DEADLINE);
    assertThat(written).containsExactly(0, 1, 2, 3);
  }

  @Test
  void recordsBeyondAStreamsCapacityAreDroppedAndTheLastOneIsNot() throws InterruptedException {
    WriteQueue.StreamQueue stream = writeQueue.newStreamQueue();
    writeQueue.answer(message(0), stream);
    for (int i = 0; i < WriteQueue.STREAM_CAPACITY; i++) {
      assertThat(stream.offer(message(1))).isTrue();
    }
    assertThat(stream.offer(message(2))).isFalse();
    stream.end(message(9));
    write();
    writeQueue.flush(DEADLINE);
    assertThat(written).hasSize(WriteQueue.STREAM_CAPACITY + 2).endsWith(1, 9);
    assertThat(stream.offer(message(3))).isTrue();
  }

  @Test
  void aFullStreamLeavesRoomForOthers() throws InterruptedException {
    WriteQueue.StreamQueue full = writeQueue.newStreamQueue();
    WriteQueue.StreamQueue other = writeQueue.newStreamQueue();
    writeQueue.answer(message(0), full);
    writeQueue.answer(message(0), other);
    while (full.offer(message(1))) {}
    assertThat(other.offer(message(2))).isTrue();
  }

  @Test
  void answersWaitForTheirPlaceUntilTheClientReadsOrIsGone() throws InterruptedException {
    writeQueue.answer(new byte[WriteQueue.MAX_BYTES]);
    var waiting = new CountDownLatch(1);
    Thread answering =
        Thread.ofPlatform()
            .start(
                () -> {
                  answerUnlessClosed(message(1));
                  waiting.countDown();
                });
    await().until(() -> answering.getState() == Thread.State.WAITING);
    writeQueue.close();
    waiting.await();
  }

  @Test
  void anAnswerDoesNotWaitForRecordsThatWaitForIt() throws InterruptedException {
    write();
    WriteQueue.StreamQueue stream = writeQueue.newStreamQueue();
    assertThat(stream.offer(new byte[WriteQueue.MAX_BYTES])).isTrue();
    Thread answering = Thread.ofPlatform().start(() -> openUnlessClosed(stream));
    assertThat(answering.join(DEADLINE)).isTrue();
  }

  @Test
  void waitingMessagesAreWrittenTogetherAndALargeOneAlone() throws Exception {
    int kilobyte = 1024;
    for (int i = 0; i < 100; i++) {
      writeQueue.answer(new byte[kilobyte]);
    }
    writeQueue.answer(new byte[100 * kilobyte]);
    writeQueue.answer(new byte[1]);
    var writes = new ArrayList<Integer>();
    Thread writer =
        writeTo(
            new OutputStream() {
              @Override
              public void write(int b) {
                throw new AssertionError("a single byte");
              }

              @Override
              public void write(byte[] bytes) {
                writes.add(bytes.length);
              }
            });

    writeQueue.flush(DEADLINE);
    writeQueue.close();
    writer.join();

    assertThat(writes).containsExactly(64 * kilobyte, 36 * kilobyte, 100 * kilobyte, 1);
  }

  @Test
  void aClientThatTakesNothingIsStuck() throws InterruptedException {
    var taken = new CountDownLatch(1);
    writeTo(
        new OutputStream() {
          @Override
          public void write(int b) throws IOException {
            try {
              taken.await();
            } catch (InterruptedException e) {
              throw new IOException(e);
            }
          }
        });
    assertThat(writeQueue.isStuckFor(Duration.ZERO)).isFalse();
    // A race decides which thread writes the message and gets stuck.
    Thread.ofVirtual().start(() -> answerUnlessClosed(message(1)));
    await().until(() -> writeQueue.isStuckFor(Duration.ofMillis(20)));
    taken.countDown();
    await().until(() -> !writeQueue.isStuckFor(Duration.ZERO));
  }

  @Test
  void responsesAndRecordsKeepTheirOrderAcrossThreads() throws Exception {
    write();
    WriteQueue.StreamQueue stream = writeQueue.newStreamQueue();
    writeQueue.answer(message(0), stream);
    Thread records =
        Thread.ofPlatform()
            .start(
                () -> {
                  for (int i = 0; i < 60; i++) {
                    stream.offer(message(60 + i));
                  }
                });
    for (int i = 1; i < 60; i++) {
      writeQueue.answer(message(i));
    }
    records.join();
    writeQueue.flush(DEADLINE);

    assertThat(written.stream().filter(value -> value < 60)).isSorted().hasSize(60);
    assertThat(written.stream().filter(value -> value >= 60)).isSorted().hasSize(60);
  }

  @Test
  void aClientThatIsGoneWhenItIsAnsweredClosesTheQueue() throws InterruptedException {
    Thread writer =
        Thread.ofVirtual()
            .start(
                () -> {
                  try {
                    writeQueue.writeTo(
                        new OutputStream() {
                          @Override
                          public void write(int b) throws IOException {
                            throw new IOException("gone");
                          }
                        });
                  } catch (IOException | InterruptedException e) {
                    // Expected, unless the thread that answers writes first and gets this error.
                  }
                });
    WriteQueue.StreamQueue stream = writeQueue.newStreamQueue();
    writeQueue.answer(message(1), stream);
    writer.join();
    writeQueue.close(); // The connection closes the queue in the same way.
    assertThat(stream.offer(message(2))).isFalse();
  }

  private void openUnlessClosed(WriteQueue.StreamQueue stream) {
    try {
      writeQueue.answer(message(0), stream);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void answerUnlessClosed(byte[] message) {
    try {
      writeQueue.answer(message);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
