package io.kserf.cli.admin;

import io.kserf.cli.command.AgentFlags;
import io.kserf.cli.command.Command;
import io.kserf.cli.command.CommandConsole;
import io.kserf.daemon.flags.Help;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;

public final class KeygenCommand implements Command {
  private static final int KEY_BYTES = 32;

  @Override
  public Help help() {
    return new Help(
        "keygen",
        """
        Prints a new random 32-byte key in base64, for use with -encrypt, a keyring file or kserf
        keys. This command does not need an agent.
        """,
        "",
        List.of("kserf keygen", "kserf keys -install $(kserf keygen)"),
        "0");
  }

  @Override
  public int run(List<String> args, AgentFlags agent, CommandConsole console) {
    byte[] key = new byte[KEY_BYTES];
    new SecureRandom().nextBytes(key);
    console.out().println(Base64.getEncoder().encodeToString(key));
    return 0;
  }
}
