package io.kserf.connections.netfilter;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/**
 * A socket of type {@code SOCK_RAW}, which Java does not offer. All methods throw {@link
 * LinuxException}. Not thread-safe.
 */
final class RawSocket implements AutoCloseable {
  static final int AF_INET = 2;
  static final int AF_INET6 = 10;
  static final int AF_NETLINK = 16;

  private static final int SOCK_RAW = 3;
  private static final int SOCK_CLOEXEC = 0x80000;
  private static final int MSG_DONTWAIT = 0x40;
  private static final int SOL_SOCKET = 1;
  private static final int SO_SNDBUFFORCE = 32;

  /** Netlink delivers at most 32 KiB in one datagram. */
  private static final int RECEIVE_BYTES = 1 << 16;

  // A native executable can call only the signatures that reachability-metadata.json lists.
  private final MethodHandle socket =
      libc(
          "socket",
          FunctionDescriptor.of(
              ValueLayout.JAVA_INT,
              ValueLayout.JAVA_INT,
              ValueLayout.JAVA_INT,
              ValueLayout.JAVA_INT));
  private final MethodHandle setsockopt =
      libc(
          "setsockopt",
          FunctionDescriptor.of(
              ValueLayout.JAVA_INT,
              ValueLayout.JAVA_INT,
              ValueLayout.JAVA_INT,
              ValueLayout.JAVA_INT,
              ValueLayout.ADDRESS,
              ValueLayout.JAVA_INT));
  private final MethodHandle sendto =
      libc(
          "sendto",
          FunctionDescriptor.of(
              ValueLayout.JAVA_LONG,
              ValueLayout.JAVA_INT,
              ValueLayout.ADDRESS,
              ValueLayout.JAVA_LONG,
              ValueLayout.JAVA_INT,
              ValueLayout.ADDRESS,
              ValueLayout.JAVA_INT));
  private final MethodHandle recv =
      libc(
          "recv",
          FunctionDescriptor.of(
              ValueLayout.JAVA_LONG,
              ValueLayout.JAVA_INT,
              ValueLayout.ADDRESS,
              ValueLayout.JAVA_LONG,
              ValueLayout.JAVA_INT));
  private final MethodHandle close =
      libc("close", FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT));

  private final MemorySegment errno = Arena.ofAuto().allocate(Linker.Option.captureStateLayout());
  private final MemorySegment received = Arena.ofAuto().allocate(RECEIVE_BYTES);
  private final int descriptor;

  private interface Call {
    long invoke() throws Throwable;
  }

  RawSocket(int family, int protocol) {
    descriptor =
        (int)
            call(
                "socket",
                () -> (int) socket.invokeExact(errno, family, SOCK_RAW | SOCK_CLOEXEC, protocol));
  }

  /** Sets the size of the send buffer, which also limits a datagram. This needs NET_ADMIN. */
  void setSendBuffer(int bytes) {
    try (var arena = Arena.ofConfined()) {
      var value = arena.allocateFrom(ValueLayout.JAVA_INT, bytes);
      call(
          "setsockopt",
          () ->
              (int)
                  setsockopt.invokeExact(
                      errno, descriptor, SOL_SOCKET, SO_SNDBUFFORCE, value, Integer.BYTES));
    }
  }

  /**
   * Sends a datagram without blocking.
   *
   * @param address a {@code struct sockaddr}
   */
  void send(byte[] datagram, byte[] address) {
    try (var arena = Arena.ofConfined()) {
      var data = arena.allocateFrom(ValueLayout.JAVA_BYTE, datagram);
      var to = arena.allocateFrom(ValueLayout.JAVA_BYTE, address);
      call(
          "sendto",
          () ->
              (long)
                  sendto.invokeExact(
                      errno, descriptor, data, data.byteSize(), MSG_DONTWAIT, to, address.length));
    }
  }

  /** Waits for a datagram, and returns it in a buffer with the host's byte order. */
  ByteBuffer receive() {
    long size =
        call(
            "recv",
            () -> (long) recv.invokeExact(errno, descriptor, received, received.byteSize(), 0));
    return ByteBuffer.wrap(received.asSlice(0, size).toArray(ValueLayout.JAVA_BYTE))
        .order(ByteOrder.nativeOrder());
  }

  @Override
  public void close() {
    call("close", () -> (int) close.invokeExact(errno, descriptor));
  }

  private long call(String function, Call call) {
    while (true) {
      long result;
      try {
        result = call.invoke();
      } catch (Throwable e) {
        throw new IllegalStateException("cannot call " + function, e);
      }
      if (result >= 0) {
        return result;
      }
      // On Linux, errno is the only captured value.
      int error = errno.get(ValueLayout.JAVA_INT, 0);
      if (error != LinuxException.EINTR) {
        throw new LinuxException(function, error);
      }
    }
  }

  @SuppressWarnings("restricted")
  private static MethodHandle libc(String name, FunctionDescriptor signature) {
    var linker = Linker.nativeLinker();
    return linker.downcallHandle(
        linker.defaultLookup().findOrThrow(name),
        signature,
        Linker.Option.captureCallState("errno"));
  }
}
