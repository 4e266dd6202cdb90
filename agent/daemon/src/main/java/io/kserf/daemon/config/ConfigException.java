package io.kserf.daemon.config;

import java.util.List;

/**
 * The configuration is invalid. The message is meant for users, and matches Serf's where Serf has
 * one.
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

  /** Returns a copy that carries the notes collected before the error. */
  ConfigException withNotes(List<Note> earlier) {
    return new ConfigException(String.valueOf(getMessage()), earlier);
  }

  /** Notes to print before the message, in order. */
  public List<Note> notes() {
    return notes;
  }
}
