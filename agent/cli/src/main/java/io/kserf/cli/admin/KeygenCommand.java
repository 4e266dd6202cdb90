package io.kserf.cli.admin;

import io.kserf.cli.command.AgentFlags;
import io.kserf.cli.command.Command;
import io.kserf.cli.command.CommandConsole;
import io.kserf.daemon.flags.GoFlags;
import io.kserf.daemon.flags.Help;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;

public final class KeygenCommand implements Command {
  private static final int KEY_BYTES = 32;

  @Override
  public String synopsis() {
    return "Makes a new encryption key";
  }

  @Override
  public Help help() {
    return new Help(
        "keygen",
        """
        Prints a new random key, base64 of 32 bytes, for -encrypt, a keyring file or kserf keys. It
        asks no agent.
        """,
        "",
        List.of("kserf keygen", "kserf keys -install $(kserf keygen)"),
        "0");
  }

  @Override
  public GoFlags flags(AgentFlags agent) {
    return new GoFlags();
  }

  @Override
  public int run(List<String> words, CommandConsole console) {
    byte[] key = new byte[KEY_BYTES];
    new SecureRandom().nextBytes(key);
    console.out().println(Base64.getEncoder().encodeToString(key));
    return 0;
  }
}
