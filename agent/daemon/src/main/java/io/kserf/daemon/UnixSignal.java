package io.kserf.daemon;

import io.kserf.daemon.os.Signals;
import java.util.function.Consumer;

/**
 * The signals that the agent handles. By default, the JVM would exit immediately with a code above
 * 128 and without leaving the cluster.
 */
enum UnixSignal {
  SIGINT("INT", "interrupt"),
  SIGTERM("TERM", "terminated"),
  SIGHUP("HUP", "hangup"),
  SIGUSR1("USR1", "user defined signal 1");

  private final String jvmName;
  private final String text;

  UnixSignal(String jvmName, String text) {
    this.jvmName = jvmName;
    this.text = text;
  }

  /**
   * @param caught receives each signal on a new thread
   */
  static void forwardTo(Consumer<UnixSignal> caught) {
    for (UnixSignal signal : values()) {
      Signals.handle(signal.jvmName, () -> caught.accept(signal));
    }
  }

  boolean endsAgent() {
    return this == SIGINT || this == SIGTERM;
  }

  /** Go's description of the signal, which Serf prints. */
  @Override
  public String toString() {
    return text;
  }
}
