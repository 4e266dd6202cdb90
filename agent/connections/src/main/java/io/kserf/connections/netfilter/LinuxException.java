package io.kserf.connections.netfilter;

/** A system call or a netlink request has failed. */
public final class LinuxException extends RuntimeException {
  public static final int EPERM = 1;
  public static final int ENOENT = 2;
  static final int EINTR = 4;

  private final int errno;

  LinuxException(String operation, int errno) {
    super("%s failed with errno %d".formatted(operation, errno));
    this.errno = errno;
  }

  public int errno() {
    return errno;
  }
}
