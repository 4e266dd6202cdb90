package io.kserf.cli;

import io.kserf.cli.command.AgentFlags;
import io.kserf.cli.command.Command;
import io.kserf.cli.command.CommandConsole;
import io.kserf.cli.command.CommandException;
import io.kserf.daemon.flags.CompletionCandidates;
import io.kserf.daemon.flags.GoFlags;
import io.kserf.daemon.flags.Help;
import java.util.List;

final class CompletionCommand implements Command {
  @Override
  public String synopsis() {
    return "Lets a shell complete kserf's words";
  }

  @Override
  public Help help() {
    return new Help(
        "completion SHELL",
        """
        Prints a script by which bash, zsh or fish completes commands, flags, and values. Names of
        members come from the agent at SERF_RPC_ADDR, or at 127.0.0.1:7373.

        Put the first line into ~/.bashrc, or the second into ~/.zshrc after
        'autoload -Uz compinit && compinit', or run the third once for fish.
        """,
        "",
        List.of(
            "source <(kserf completion bash)",
            "source <(kserf completion zsh)",
            "kserf completion fish > ~/.config/fish/completions/kserf.fish"),
        "0, or 1 if there is no such shell");
  }

  @Override
  public GoFlags flags(AgentFlags agent) {
    return new GoFlags();
  }

  @Override
  public CompletionCandidates arguments() {
    return CompletionCandidates.words("bash", "zsh", "fish");
  }

  @Override
  public int run(List<String> words, CommandConsole console) {
    List<String> args = new GoFlags().parse(words);
    if (args.size() != 1) {
      throw CommandException.misuse("One shell must be specified: bash, zsh or fish.");
    }
    Completion completion =
        switch (args.getFirst()) {
          case "bash" -> new BashCompletion();
          case "zsh" -> new ZshCompletion();
          case "fish" -> new FishCompletion();
          default ->
              throw CommandException.misuse(
                  "Unknown shell: " + args.getFirst() + ". Known ones are bash, zsh and fish.");
        };
    console.out().print(completion.script(Cli.entries()));
    return 0;
  }
}
