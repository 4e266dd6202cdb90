package io.kserf.node.storage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.node.Members;
import io.kserf.node.RecordedLog;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.function.ObjLongConsumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotFileTest {
  private static final ObjLongConsumer<String> UNTIMED = (metric, nanos) -> {};

  @TempDir private Path folder;

  private final RecordedLog log = new RecordedLog();
  private final List<SnapshotFile> opened = new ArrayList<>();

  private SnapshotFile open(Path path) {
    return open(path, UNTIMED);
  }

  private SnapshotFile open(Path path, ObjLongConsumer<String> timing) {
    var file = new SnapshotFile(path, false, timing, log);
    opened.add(file);
    return file;
  }

  @AfterEach
  void closeAll() {
    opened.forEach(file -> file.close(Members.SOON).join());
  }

  private Path path() {
    return folder.resolve("serf.snapshot");
  }

  private Path written(String content) throws Exception {
    return Files.writeString(path(), content);
  }

  private static byte[] bytes(String text) {
    return text.getBytes(UTF_8);
  }

  /** Waits until all writes requested so far have been tried. */
  private static void settle(SnapshotFile file) {
    file.close(Members.SOON).join();
  }

  @Test
  void linesAreWrittenWithoutWaitingForAnotherLine() {
    open(path()).append(bytes("clock: 1\n"));

    awaitWritten("clock: 1\n");
  }

  @Test
  void aFileThatDoesNotExistIsMadeForItsOwnerToWrite() throws Exception {
    SnapshotFile file = open(path());

    assertThat(path()).isEmptyFile();
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path())))
        .startsWith("rw-")
        .doesNotContain("x")
        .matches("...(r--|---)(r--|---)");
    assertThat(file.snapshot().recoveredState().alive()).isEmpty();
    assertThat(log.lines()).isEmpty();
  }

  @Test
  void anExistingFileIsRecoveredAndContinued() throws Exception {
    SnapshotFile file = open(written("alive: a 10.0.0.1:7946\nclock: 5\n"));

    file.append(bytes("clock: 6\n"));
    settle(file);

    assertThat(file.snapshot().recoveredState().alive()).containsOnlyKeys("a");
    assertThat(file.snapshot().recoveredState().clock()).isEqualTo(5);
    assertThat(path()).hasContent("alive: a 10.0.0.1:7946\nclock: 5\nclock: 6\n");
  }

  @Test
  void aLineThatWasCutShortDoesNotBecomeTheStartOfTheNext() throws Exception {
    SnapshotFile file = open(written("clock: 5\nalive: tail 10.0.0.9:79"));

    file.append(bytes("alive: a 10.0.0.1:7946\n"));
    settle(file);

    assertThat(path()).hasContent("clock: 5\nalive: a 10.0.0.1:7946\n");
  }

  @Test
  void aReplacementReplacesAllLinesBeforeIt() throws Exception {
    SnapshotFile file = open(written("clock: 1\n"));

    file.append(bytes("clock: 2\n"));
    file.compact(bytes("clock: 3\n"));
    file.append(bytes("clock: 4\n"));
    file.append(bytes("clock: 5\n"));
    settle(file);

    assertThat(path()).hasContent("clock: 3\nclock: 4\nclock: 5\n");
    assertThat(folder).isDirectoryNotContaining(other -> !other.equals(path()));
  }

  @Test
  void linesAndReplacementsAreWrittenInOrder() {
    var random = new Random(7);
    SnapshotFile file = open(path());
    var expected = new StringBuilder();
    for (int i = 0; i < 5_000; i++) {
      String line = "clock: %d\n".formatted(i);
      if (random.nextInt(300) == 0) {
        // At most one replacement is queued, as the recorder seldom requests one.
        awaitWritten(expected.toString());
        expected.setLength(0);
        file.compact(bytes(line));
      } else {
        file.append(bytes(line));
      }
      expected.append(line);
    }
    settle(file);

    assertThat(path()).hasContent(expected.toString());
  }

  private void awaitWritten(String content) {
    await().atMost(Members.SOON).untilAsserted(() -> assertThat(path()).hasContent(content));
  }

  @Test
  void aReplacementKeepsThePermissionsOfTheFile() throws Exception {
    Path path = written("clock: 1\n");
    Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rw-------"));
    SnapshotFile file = open(path);

    file.compact(bytes("clock: 2\n"));
    settle(file);

    assertThat(path).hasContent("clock: 2\n");
    assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path)))
        .isEqualTo("rw-------");
  }

  @Test
  void aSymbolicLinkStaysOne() throws Exception {
    Path link = Files.createSymbolicLink(folder.resolve("link"), written("clock: 1\n"));
    SnapshotFile file = open(link);

    file.compact(bytes("clock: 2\n"));
    settle(file);

    assertThat(link).isSymbolicLink();
    assertThat(path()).hasContent("clock: 2\n");
  }

  @Test
  void aSymbolicLinkToAMissingFileStaysOne() throws Exception {
    Path link = Files.createSymbolicLink(folder.resolve("link"), path());
    SnapshotFile file = open(link);

    file.compact(bytes("clock: 2\n"));
    settle(file);

    assertThat(link).isSymbolicLink();
    assertThat(path()).hasContent("clock: 2\n");
  }

  @Test
  void theLeftoverOfAKilledCompactionDoesNoHarm() throws Exception {
    Path leftover = Files.writeString(folder.resolve("serf.snapshot.compact"), "alive: hal");
    SnapshotFile file = open(written("clock: 1\n"));
    assertThat(file.snapshot().recoveredState().clock()).isEqualTo(1);

    file.compact(bytes("clock: 2\n"));
    settle(file);

    assertThat(path()).hasContent("clock: 2\n");
    assertThat(leftover).doesNotExist();
  }

  @Test
  void aCompactionDoesNotWriteThroughAPlantedLink() throws Exception {
    Path victim = Files.writeString(folder.resolve("victim"), "stays");
    Files.createSymbolicLink(folder.resolve("serf.snapshot.compact"), victim);
    SnapshotFile file = open(path());

    file.compact(bytes("clock: 2\n"));
    settle(file);

    assertThat(victim).hasContent("stays");
    assertThat(path()).isRegularFile().hasContent("clock: 2\n");
  }

  @Test
  void aFullDiskIsLoggedOnceAndLeavesNoPartialLine() throws Exception {
    try (var disk = new SmallDisk()) {
      Path path = disk.file("serf.snapshot");
      // The file ends in the middle of a page, so part of the next line would still fit.
      String content = "clock: 1\n".repeat(455);
      Files.writeString(path, content);
      SnapshotFile file = open(path);
      disk.fill();

      file.append(bytes("alive: member-1 10.0.0.1:7946\n"));
      file.append(bytes("alive: member-2 10.0.0.2:7946\n"));
      await().atMost(Members.SOON).until(file::hasFailed);
      file.append(bytes("clock: 2\n"));
      file.compact(bytes("clock: 3\n"));
      settle(file);

      assertThat(path).hasContent(content);
      assertThat(disk.file("serf.snapshot.compact")).doesNotExist();
      assertThat(log.lines())
          .containsExactly(
              "ERR kserf: snapshot "
                  + path
                  + " cannot be written: no space left on device. The member keeps running and"
                  + " retries every 30 s. Until a retry succeeds, a restart uses the last state"
                  + " that was written");
    }
  }

  @Test
  void whenThereIsSpaceAgainAReplacementRepairsTheFile() throws Exception {
    try (var disk = new SmallDisk()) {
      Path path = disk.file("serf.snapshot");
      SnapshotFile file = open(path);
      disk.fill();
      file.append(bytes("clock: 1\n"));
      await().atMost(Members.SOON).until(file::hasFailed);

      disk.free();
      file.append(bytes("clock: 2\n"));
      file.compact(bytes("clock: 2\nalive: a 10.0.0.1:7946\n"));
      await().atMost(Members.SOON).until(() -> !file.hasFailed());
      file.append(bytes("clock: 3\n"));
      settle(file);

      assertThat(path).hasContent("clock: 2\nalive: a 10.0.0.1:7946\nclock: 3\n");
      assertThat(log.lines())
          .last()
          .isEqualTo("INFO kserf: snapshot " + path + " is complete again");
    }
  }

  @Test
  void afterAFailedReplacementTheOldFileIsContinued() throws Exception {
    Path obstacle = Files.createDirectory(folder.resolve("serf.snapshot.compact"));
    Files.createFile(obstacle.resolve("not-empty"));
    SnapshotFile file = open(written("clock: 1\n"));

    file.compact(bytes("clock: 2\n"));
    await().atMost(Members.SOON).until(file::hasFailed);
    file.append(bytes("clock: 3\n"));
    settle(file);

    assertThat(path()).hasContent("clock: 1\nclock: 3\n");
    assertThat(log.lines()).singleElement().asString().contains("cannot be written: ");
  }

  @Test
  void aFileThatCannotBeReadIsLoggedAndNotChanged() throws Exception {
    Path directory = Files.createDirectory(path());

    SnapshotFile file = open(directory);
    file.append(bytes("clock: 1\n"));
    file.compact(bytes("clock: 1\n"));
    settle(file);

    assertThat(directory).isEmptyDirectory();
    assertThat(file.hasFailed()).isFalse();
    assertThat(log.lines())
        .containsExactly(
            "ERR kserf: snapshot "
                + directory
                + " cannot be read: not a regular file. The member runs without a snapshot and"
                + " leaves the file unchanged (give this user read and write access to it, and"
                + " restart)");
  }

  @Test
  void aMissingFolderIsLoggedAndTriedAgain() throws Exception {
    Path path = folder.resolve("later/serf.snapshot");
    SnapshotFile file = open(path);
    assertThat(file.hasFailed()).isTrue();
    assertThat(log.lines())
        .singleElement()
        .asString()
        .startsWith(
            "ERR kserf: snapshot " + path + " cannot be written: no such file or directory.");

    Files.createDirectory(path.getParent());
    file.compact(bytes("clock: 1\n"));
    file.append(bytes("clock: 2\n"));
    settle(file);

    assertThat(path).hasContent("clock: 1\nclock: 2\n");
  }

  @Test
  void aHangingDiskBlocksNoCallerAndCostsBoundedMemory() {
    var moves = new CountDownLatch(1);
    SnapshotFile file = open(path(), (metric, nanos) -> awaitUninterruptibly(moves));
    byte[] line = bytes("clock: 1\n");

    for (int written = 0; written < 3 * SnapshotFile.MAX_WAITING_BYTES; written += line.length) {
      file.append(line);
    }
    file.compact(bytes("clock: 2\n"));
    file.append(bytes("clock: 3\n"));
    assertThat(file.hasFailed()).isTrue();
    assertThat(log.lines()).singleElement().asString().contains("the disk hangs");

    moves.countDown();
    settle(file);
    assertThat(path()).hasContent("clock: 2\nclock: 3\n");
    assertThat(file.hasFailed()).isFalse();
  }

  @Test
  void linesDroppedAfterAReplacementStillCountAsAFailure() {
    var moves = new CountDownLatch(1);
    SnapshotFile file = open(path(), (metric, nanos) -> awaitUninterruptibly(moves));
    file.append(bytes("clock: 1\n"));
    file.compact(bytes("clock: 2\n"));

    // This line is dropped as too long, and so are the following ones: otherwise there would be a
    // gap.
    file.append(new byte[SnapshotFile.MAX_WAITING_BYTES + 1]);
    file.append(bytes("clock: 3\n"));
    moves.countDown();
    settle(file);

    assertThat(path()).hasContent("clock: 2\n");
    assertThat(file.hasFailed()).isTrue();
  }

  @Test
  void closeDoesNotWaitForADiskThatHangs() {
    var moves = new CountDownLatch(1);
    SnapshotFile file = open(path(), (metric, nanos) -> awaitUninterruptibly(moves));
    file.append(bytes("clock: 1\n"));

    assertThat(file.close(SnapshotFile.CLOSE_TIMEOUT)).succeedsWithin(Members.SOON);
    moves.countDown();

    assertThat(log.lines()).singleElement().asString().contains("was not written within 2 s");
  }

  private static void awaitUninterruptibly(CountDownLatch latch) {
    try {
      latch.await();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }
}
