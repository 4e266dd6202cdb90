package io.kserf.app;

import org.graalvm.nativeimage.VMRuntime;

/** What a native executable must do before all else. A JVM cannot load this class. */
final class NativeRuntime {
  private NativeRuntime() {}

  static void initialize() {
    // GraalVM leaves this to an executable that takes no options of its own. Without it SIGPIPE
    // ends the process, SIGQUIT prints no threads, and SIGTERM runs no shutdown hooks.
    VMRuntime.initialize();

    // By default virtual threads wait for sockets through pollers that are virtual threads, too. In
    // a native executable these can miss an event that comes while they start, and never wake up:
    // the agent would not answer RPC.
    System.setProperty("jdk.pollerMode", "SYSTEM_THREADS");
    System.setProperty("jdk.readPollers", "1");
  }
}
