package io.kserf.daemon.os;

import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.invoke.MethodHandle;
import java.util.NoSuchElementException;

/** Finds functions of the system's C library. */
public final class Libc {
  private Libc() {}

  /**
   * A native executable can call only signatures that its reachability-metadata.json lists.
   *
   * @throws NoSuchElementException if this system has no such function
   */
  @SuppressWarnings("restricted")
  public static MethodHandle function(
      String name, FunctionDescriptor signature, Linker.Option... options) {
    Linker linker = Linker.nativeLinker();
    return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), signature, options);
  }
}
