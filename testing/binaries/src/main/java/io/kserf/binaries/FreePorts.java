package io.kserf.binaries;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Allocates loopback ports for servers. The ports are below the kernel's ephemeral range (from
 * 32768 on Linux), so that an outgoing connection cannot take the port of a server that is starting
 * or restarting.
 */
public final class FreePorts {
  private static final int FIRST = 20_000;
  private static final int END = 32_768;

  private static final Set<Integer> GIVEN = ConcurrentHashMap.newKeySet();

  /**
   * A file with one byte per port. A process locks the byte of each port that it allocates, until
   * it exits.
   */
  private static final FileChannel LOCKS = openLocks();

  private FreePorts() {}

  private static FileChannel openLocks() {
    var name = "kserf-ports-" + System.getProperty("user.name");
    try {
      return FileChannel.open(
          Path.of(System.getProperty("java.io.tmpdir"), name),
          StandardOpenOption.CREATE,
          StandardOpenOption.WRITE);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns a port that is free now and that no other caller gets, even in another process. */
  public static int free() {
    while (true) {
      int port = ThreadLocalRandom.current().nextInt(FIRST, END);
      if (GIVEN.add(port) && lock(port) && isFree(port)) {
        return port;
      }
    }
  }

  /** Reserves the port, and returns false if another process has reserved it. */
  private static boolean lock(int port) {
    try {
      return LOCKS.tryLock(port, 1, false) != null;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static boolean isFree(int port) {
    try (var _ = new ServerSocket(port, 1, InetAddress.getByName("127.0.0.1"))) {
      return true;
    } catch (IOException e) {
      return false;
    }
  }
}
