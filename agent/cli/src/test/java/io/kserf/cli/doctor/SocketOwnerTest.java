package io.kserf.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.cli.doctor.BoundSocket.Transport;
import io.kserf.swim.Address;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SocketOwnerTest {
  @TempDir Path proc;

  private void process(int pid, int parent, String name, int inode) throws IOException {
    Path files = Files.createDirectories(proc.resolve(pid + "/fd"));
    Files.createSymbolicLink(files.resolve("7"), Path.of("socket:[" + inode + "]"));
    Files.writeString(
        proc.resolve(pid + "/status"), "Name:\t%s\nPPid:\t%d\n".formatted(name, parent));
  }

  @Test
  void aCopyInAChildDoesNotMakeItTheOwner() throws Exception {
    process(1, 0, "init", 5);
    process(20, 300, "child", 40);
    process(300, 1, "kserf agent", 40);
    process(4000, 300, "child", 40);

    assertThat(SocketOwner.of(proc, socket(40))).contains(new SocketOwner(300, "kserf agent"));
    assertThat(SocketOwner.of(proc, socket(41))).isEmpty();
  }

  private static BoundSocket socket(int inode) {
    return new BoundSocket(Transport.TCP, Address.ipv4(127, 0, 0, 1, 7946), inode, 0);
  }
}
