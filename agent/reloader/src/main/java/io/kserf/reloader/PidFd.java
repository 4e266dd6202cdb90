package io.kserf.reloader;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;

/**
 * A file descriptor that refers to one process, even after the process's ID has been reused. It
 * needs Linux 5.3; see pidfd_open(2). Not thread-safe.
 */
@SuppressWarnings("restricted")
final class PidFd implements AutoCloseable {
  // These numbers are the same on amd64 and arm64. Older C libraries have no functions for them.
  private static final long PIDFD_SEND_SIGNAL = 424;
  private static final long PIDFD_OPEN = 434;

  // A native executable can call only the signatures that reachability-metadata.json lists.
  private final Linker linker = Linker.nativeLinker();
  private final MethodHandle syscall =
      linker.downcallHandle(
          linker.defaultLookup().findOrThrow("syscall"),
          FunctionDescriptor.of(
              ValueLayout.JAVA_LONG,
              ValueLayout.JAVA_LONG,
              ValueLayout.JAVA_LONG,
              ValueLayout.JAVA_LONG,
              ValueLayout.JAVA_LONG,
              ValueLayout.JAVA_LONG),
          Linker.Option.captureCallState("errno"),
          Linker.Option.firstVariadicArg(1));
  private final MethodHandle close =
      linker.downcallHandle(
          linker.defaultLookup().findOrThrow("close"),
          FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.JAVA_INT));
  private final int descriptor;

  PidFd(int pid) throws IOException {
    descriptor = (int) call("pidfd_open", PIDFD_OPEN, pid, 0);
  }

  void sendSignal(int signal) throws IOException {
    call("pidfd_send_signal", PIDFD_SEND_SIGNAL, descriptor, signal);
  }

  private long call(String name, long number, long first, long second) throws IOException {
    var errno = Arena.ofAuto().allocate(Linker.Option.captureStateLayout());
    long result;
    try {
      result = (long) syscall.invokeExact(errno, number, first, second, 0L, 0L);
    } catch (Throwable e) {
      throw new IllegalStateException("cannot call " + name, e);
    }
    if (result < 0) {
      throw new IOException(
          "%s failed with errno %d: signals need Linux 5.3, and seccomp, AppArmor and SELinux must allow them"
              .formatted(name, errno.get(ValueLayout.JAVA_INT, 0)));
    }
    return result;
  }

  @Override
  public void close() {
    try {
      int _ = (int) close.invokeExact(descriptor);
    } catch (Throwable e) {
      throw new IllegalStateException("cannot call close", e);
    }
  }
}
