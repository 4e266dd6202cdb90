package io.kserf.app;

import org.graalvm.nativeimage.VMRuntime;

/** Initializes a native executable at startup. A JVM cannot load this class. */
final class NativeRuntime {
  private NativeRuntime() {}

  static void initialize() {
    // GraalVM skips this call if the executable does not parse runtime options. Without it, SIGPIPE
    // kills the process, SIGQUIT prints no thread dump, and SIGTERM runs no shutdown hooks.
    VMRuntime.initialize();

    // By default, the socket pollers are virtual threads. In a native executable they can miss an
    // event while starting and never wake up, so the agent would not respond to RPC.
    System.setProperty("jdk.pollerMode", "SYSTEM_THREADS");
    System.setProperty("jdk.readPollers", "1");
  }
}
