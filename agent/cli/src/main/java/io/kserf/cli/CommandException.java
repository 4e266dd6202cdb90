package io.kserf.cli;

import io.kserf.rpc.RpcException;

/** A command failed: one line on standard output, and exit code 1. */
final class CommandException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final String advice;
  private final boolean misused;

  private CommandException(String message, String advice, boolean misused) {
    super(message);
    this.advice = advice;
    this.misused = misused;
  }

  CommandException(String message) {
    this(message, "", false);
  }

  /** The arguments are invalid: the command's help is printed after the message. */
  static CommandException misuse(String message) {
    return new CommandException(message, "", true);
  }

  /** Prints only the command's help. */
  static CommandException helpOnly() {
    return misuse("");
  }

  /** The connection ended while a command was showing events. */
  static CommandException agentGone() {
    return new CommandException(
        """

        The agent closed the connection: it has stopped or is restarting.
        Run this command again when it is back.""");
  }

  /**
   * @param what such as {@code Error leaving}
   */
  static CommandException of(String what, RpcException e) {
    return new CommandException(what + ": " + e.reason(), e.advice(), false);
  }

  /** The same, with the command's own advice. */
  CommandException withAdvice(String further) {
    return new CommandException(String.valueOf(getMessage()), further, misused);
  }

  /** For standard error, which Serf leaves empty. May be empty. */
  String advice() {
    return advice;
  }

  boolean misused() {
    return misused;
  }
}
