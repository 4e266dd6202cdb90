package io.kserf.cli.command;

import io.kserf.rpc.RpcException;

/** A command failed: one line on standard output, and exit code 1. */
public final class CommandException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final String advice;
  private final boolean misused;

  private CommandException(String message, String advice, boolean misused) {
    super(message);
    this.advice = advice;
    this.misused = misused;
  }

  public CommandException(String message) {
    this(message, "", false);
  }

  /** The arguments are invalid: the command's help is printed after the message. */
  public static CommandException misuse(String message) {
    return new CommandException(message, "", true);
  }

  /** Prints only the command's help. */
  public static CommandException helpOnly() {
    return misuse("");
  }

  /** The connection ended while a command was showing events. */
  public static CommandException agentGone() {
    return new CommandException(
        """

        The agent closed the connection: it has stopped or is restarting.
        Run this command again when it is back.""");
  }

  /**
   * @param what such as {@code Error leaving}
   */
  public static CommandException of(String what, RpcException e) {
    return new CommandException(what + ": " + e.reason(), e.advice(), false);
  }

  /** The same, with the command's own advice. */
  public CommandException withAdvice(String further) {
    return new CommandException(String.valueOf(getMessage()), further, misused);
  }

  /** For standard error, which Serf leaves empty. May be empty. */
  public String advice() {
    return advice;
  }

  public boolean misused() {
    return misused;
  }
}
