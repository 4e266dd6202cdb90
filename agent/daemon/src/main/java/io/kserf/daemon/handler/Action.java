package io.kserf.daemon.handler;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What a handler does. Its text is what {@code kserf info} and the log show, without secrets. */
public sealed interface Action {

  /** Its name in the log. */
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
   * A program without a shell.
   *
   * @param command at least the program, by its path or to be found in {@code PATH}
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
   * @param uri {@code http} or {@code https}, without user and password
   * @param headers by name; may be secret
   * @param headersFile a file with more headers, a line {@code Name: value} each; read at every
   *     event, so that tokens can be replaced
   * @param ca certificates in PEM that are trusted instead of the JDK's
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
