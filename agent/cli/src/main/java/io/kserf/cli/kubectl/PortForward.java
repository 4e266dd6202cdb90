package io.kserf.cli.kubectl;

import java.io.BufferedReader;
import java.io.IOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A local port that {@code kubectl port-forward} forwards to a pod. */
final class PortForward implements AutoCloseable {
  private static final Pattern PORT = Pattern.compile("Forwarding from 127\\.0\\.0\\.1:(\\d+) ");

  private final Process process;
  private final String address;

  private PortForward(Process process, String address) {
    this.process = process;
    this.address = address;
  }

  /**
   * Returns when the port accepts connections. kubectl's errors go to standard error.
   *
   * @throws KubectlException if the port cannot be forwarded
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
      process.getOutputStream().close();
      throw new KubectlException(
          "kubectl port-forward cannot reach pod " + pod.name(),
          "see its error message above; you need the right to create pods/portforward");
    } catch (IOException e) {
      throw kubectl.missing();
    }
  }

  String address() {
    return address;
  }

  @Override
  public void close() {
    try {
      process.getOutputStream().close();
    } catch (IOException e) {
      // It has ended.
    }
  }
}
