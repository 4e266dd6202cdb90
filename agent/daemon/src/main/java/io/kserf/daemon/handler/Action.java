package io.kserf.daemon.handler;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a handler does. {@code toString} is shown in {@code kserf info} and the log, so it omits
 * secrets.
 */
public sealed interface Action {

  /** The name of this kind of action in the log. */
  String kind();

  /** An action that runs a process on this machine. */
  sealed interface Program extends Action {
    /** The program and its arguments. */
    List<String> command();
  }

  /** A command for {@code /bin/sh}, as in Serf. */
  record Script(String text) implements Program {
    static final String SHELL = "/bin/sh";

    @Override
    public String kind() {
      return "script";
    }

    @Override
    public List<String> command() {
      return List.of(SHELL, "-c", text);
    }

    @Override
    public String toString() {
      return text;
    }
  }

  /**
   * A program that runs without a shell.
   *
   * @param command the program, as a path or a name on the {@code PATH}, followed by its arguments
   */
  record Exec(List<String> command) implements Program {
    public Exec {
      command = List.copyOf(command);
    }

    @Override
    public String kind() {
      return "program";
    }

    @Override
    public String toString() {
      return String.join(" ", command);
    }
  }

  /**
   * A server that receives events by POST.
   *
   * @param uri an {@code http} or {@code https} URL without credentials
   * @param headers request headers, which may be secret
   * @param headersFile a file with more headers, one {@code Name: value} per line; it is read for
   *     every event, so that tokens can be rotated
   * @param ca PEM certificates to trust instead of the JDK's trust store
   */
  record Webhook(
      URI uri, Map<String, String> headers, Optional<Path> headersFile, Optional<Path> ca)
      implements Action {
    public Webhook {
      headers = Map.copyOf(headers);
    }

    @Override
    public String kind() {
      return "hook";
    }

    /** The address without its query, which may contain a token. */
    @Override
    public String toString() {
      String query = uri.getRawQuery() == null ? "" : "?...";
      return uri.getScheme() + "://" + uri.getRawAuthority() + uri.getRawPath() + query;
    }
  }
}
