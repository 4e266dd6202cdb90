package io.kserf.cli.kubectl;

import io.kserf.cli.command.CommandException;
import java.io.BufferedReader;
import java.io.IOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A local port that {@code kubectl port-forward} forwards to a pod. */
record PortForward(Process process, String address) implements AutoCloseable {
  private static final Pattern PORT = Pattern.compile("Forwarding from 127\\.0\\.0\\.1:(\\d+) ");

  /**
   * Returns once the port accepts connections. Errors from kubectl go to standard error.
   *
   * @throws CommandException if the port cannot be forwarded
   */
  static PortForward to(TargetPod pod, Kubectl kubectl) {
    ProcessBuilder command =
        kubectl.background(
            "port-forward", "--address=127.0.0.1", "pod/" + pod.name(), ":" + pod.rpcPort());
    try {
      Process process = command.redirectError(ProcessBuilder.Redirect.INHERIT).start();
      BufferedReader lines = process.inputReader();
      String line = lines.readLine();
      Matcher port = PORT.matcher(line == null ? "" : line);
      if (port.find()) {
        return new PortForward(process, "127.0.0.1:" + port.group(1));
      }
      Kubectl.stop(process);
      throw new CommandException(
          "kubectl port-forward cannot reach pod " + pod.name(),
          "see its error message above; you need permission to create pods/portforward");
    } catch (IOException e) {
      throw kubectl.missing();
    }
  }

  @Override
  public void close() {
    Kubectl.stop(process);
  }
}
