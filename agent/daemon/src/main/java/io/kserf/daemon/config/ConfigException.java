package io.kserf.daemon.config;

import java.util.List;

/**
 * The configuration cannot be used. The message is Serf's where Serf has one, and fit to be shown
 * to a user as it is.
 */
public final class ConfigException extends RuntimeException {

  private final transient List<Note> notes;

  public ConfigException(String message) {
    this(message, List.of());
  }

  private ConfigException(String message, List<Note> notes) {
    super(message);
    this.notes = List.copyOf(notes);
  }

  /** The same, with notes for the user. */
  ConfigException withNotes(List<Note> earlier) {
    return new ConfigException(String.valueOf(getMessage()), earlier);
  }

  /** Notes to print before the message, in order. */
  public List<Note> notes() {
    return notes;
  }
}
