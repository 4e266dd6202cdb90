package io.kserf.cli.packet;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kserf.cli.command.AgentFlags;
import io.kserf.cli.command.Command;
import io.kserf.cli.command.CommandConsole;
import io.kserf.cli.command.CommandException;
import io.kserf.daemon.flags.CompletionCandidates;
import io.kserf.daemon.flags.GoFlags;
import io.kserf.daemon.flags.Help;
import java.util.ArrayList;
import java.util.List;

/**
 * Decodes captured gossip, without an agent. Does not use classes of the engine: listing the
 * commands loads this class, but only {@code packet} itself has the engine on its class path.
 * {@link PacketDecoder} uses them.
 */
public final class PacketCommand implements Command {
  private static final int MAX_LABEL_BYTES = 255;

  private final List<String> keys = new ArrayList<>();
  private String label = "";
  private boolean stream;

  @Override
  public String synopsis() {
    return "Decodes captured gossip";
  }

  @Override
  public Help help() {
    return new Help(
        "packet decode [options]",
        """
        Reads gossip in hexadecimal from standard input, one packet a line, and prints each as JSON on
        a line: its layers (label, encryption, checksum, compression, compound), the messages, and
        what Serf put into them. Blank lines are passed over. Keys are printed, too. It asks no agent.

        Invalid lines are reported on standard error.
        """,
        """
        -key=BASE64               A key to decrypt with. May be given more than once: each is tried.
                                  Without any, lines are taken as not encrypted.
        -label=NAME               The cluster's label. Needed only for what a server wrote to an
                                  encrypted stream; other lines contain it.
        -stream                   A line is what one side wrote to a TCP connection, not a packet.
        """,
        List.of(
            "kserf packet decode < packets.hex",
            "kserf packet decode -key $OLD_KEY -key $NEW_KEY < packets.hex",
            "kserf packet decode -stream < stream.hex"),
        "0 if all lines were valid, else 1");
  }

  @Override
  public GoFlags flags(AgentFlags agent) {
    return new GoFlags()
        .value("key", keys::add)
        .value("label", this::label)
        .toggle("stream", on -> stream = on);
  }

  @Override
  public CompletionCandidates arguments() {
    return CompletionCandidates.words("decode");
  }

  @Override
  public int run(List<String> words, CommandConsole console) {
    if (words.isEmpty() || !words.getFirst().equals("decode")) {
      throw CommandException.helpOnly();
    }
    List<String> rest =
        flags(new AgentFlags(console.environment())).parse(words.subList(1, words.size()));
    if (!rest.isEmpty()) {
      throw CommandException.misuse("Too many command line arguments.");
    }
    return new PacketDecoder(keys, label, stream).decodeLines(console);
  }

  private void label(String text) {
    if (text.getBytes(UTF_8).length > MAX_LABEL_BYTES) {
      throw new IllegalArgumentException("a label has at most " + MAX_LABEL_BYTES + " bytes");
    }
    label = text;
  }
}
