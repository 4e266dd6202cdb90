package io.kserf.cli.command;

import io.kserf.rpc.RpcException;
import java.util.function.Supplier;

/** A failed command. The message goes to standard output, as in Serf, and the exit code is 1. */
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

  /** Creates a failure with one line of advice on what to do about it. */
  public CommandException(String message, String advice) {
    this(message, advice, false);
  }

  /** The arguments are invalid, so the command's help is printed after the message. */
  public static CommandException misuse(String message) {
    return new CommandException(message, "", true);
  }

  /** The arguments are incomplete, so only the command's help is printed. */
  public static CommandException helpOnly() {
    return misuse("");
  }

  /** The connection was closed while a command was showing events. */
  public static CommandException agentGone() {
    return new CommandException(
        """

        The agent closed the connection: it has stopped or is restarting.
        Run this command again when it is back.""");
  }

  /**
   * A request to the agent failed.
   *
   * @param what the start of the message, such as {@code Error leaving}
   */
  public static CommandException of(String what, RpcException e) {
    return new CommandException(what + ": " + e.reason(), e.advice());
  }

  /** Returns the result of a request to the agent, or fails as {@link #of} describes. */
  public static <T> T onFailure(String what, Supplier<T> request) {
    try {
      return request.get();
    } catch (RpcException e) {
      throw of(what, e);
    }
  }

  /** Returns the same failure with different advice. */
  public CommandException withAdvice(String other) {
    return new CommandException(String.valueOf(getMessage()), other, misused);
  }

  /** Prints the failure. Advice goes to standard error, so that standard output matches Serf's. */
  public void print(CommandConsole console, Command command) {
    String message = String.valueOf(getMessage());
    if (!message.isEmpty()) {
      console.out().println(misused ? message + "\n" : message);
    }
    if (misused) {
      console.out().println(command.help().text());
    }
    if (!advice.isEmpty()) {
      console.err().println("(" + advice + ")");
    }
  }
}
