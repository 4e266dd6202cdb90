package io.kserf.cli.packet;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kserf.cli.command.AgentFlags;
import io.kserf.cli.command.Command;
import io.kserf.cli.command.CommandConsole;
import io.kserf.cli.command.CommandException;
import io.kserf.cli.json.GoJson;
import io.kserf.cli.packet.HexLines.InvalidLineException;
import io.kserf.cli.terminal.Terminal;
import io.kserf.daemon.flags.CompletionCandidates;
import io.kserf.daemon.flags.GoFlags;
import io.kserf.daemon.flags.Help;
import io.kserf.swim.Keyring;
import io.kserf.swim.MalformedMessageException;
import io.kserf.swim.SwimException;
import io.kserf.swim.dissector.DissectedPacket;
import io.kserf.swim.dissector.DissectedStream;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;

/** {@code kserf packet decode}: decodes captured gossip without an agent. */
public final class PacketCommand implements Command {
  /** The maximum size of a UDP packet. */
  static final int MAX_PACKET_BYTES = 64 << 10;

  /** The size of a 20 MiB message with its headers. */
  private static final int MAX_STREAM_BYTES = (20 << 20) + 1_024;

  private static final int MAX_LABEL_BYTES = 255;

  private final List<String> keys = new ArrayList<>();
  private String label = "";
  private boolean stream;

  @Override
  public Help help() {
    return new Help(
        "packet decode [options]",
        """
        Reads hexadecimal gossip from standard input, one packet per line, and prints each packet as
        one line of JSON: its layers (label, encryption, checksum, compression, compound), its
        messages, and the Serf data in them. The output includes the keys. Blank lines are skipped.
        This command does not need an agent.

        Invalid lines are reported on standard error.
        """,
        """
        -key=BASE64               A decryption key. If repeated, each key is tried. Without a key, the
                                  input is treated as unencrypted.
        -label=NAME               The cluster's label. Only needed for the server side of an encrypted
                                  stream, because all other input contains the label.
        -stream                   Treats each line as one direction of a TCP connection.
        """,
        List.of(
            "kserf packet decode < packets.hex",
            "kserf packet decode -key $OLD_KEY -key $NEW_KEY < packets.hex",
            "kserf packet decode -stream < stream.hex"),
        "0 if all lines were valid, otherwise 1");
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
  public int run(List<String> args, AgentFlags agent, CommandConsole console) {
    if (args.isEmpty() || !args.getFirst().equals("decode")) {
      throw CommandException.helpOnly();
    }
    if (!flags(agent).parse(args.subList(1, args.size())).isEmpty()) {
      throw CommandException.misuse("Too many command line arguments.");
    }
    String tooLong =
        stream ? "more than 20 MiB" : "more than 65,536 bytes (a TCP stream needs -stream)";
    var lines = new HexLines(console.in(), stream ? MAX_STREAM_BYTES : MAX_PACKET_BYTES, tooLong);
    Keyring keyring = keyring();
    int exitCode = 0;
    while (true) {
      try {
        byte[] bytes = lines.next();
        if (bytes.length == 0) {
          return exitCode;
        }
        print(bytes, keyring, console);
      } catch (InvalidLineException e) {
        // The message may quote a label, which any host could have sent.
        console.err().println(Terminal.clean("line " + lines.number() + ": " + e.getMessage()));
        exitCode = 1;
      }
    }
  }

  /** The error does not quote an invalid key, because it may be a real key with a typo. */
  private Keyring keyring() {
    Keyring keyring = Keyring.disabled();
    for (int i = 0; i < keys.size(); i++) {
      try {
        keyring.add(Base64.getDecoder().decode(keys.get(i)));
      } catch (IllegalArgumentException | SwimException e) {
        throw new CommandException(
            "Bad -key, number %d: it must be base64 of 16, 24 or 32 bytes".formatted(i + 1));
      }
    }
    return keyring;
  }

  private void print(byte[] bytes, Keyring keyring, CommandConsole console) {
    try {
      GoJson.printLine(
          console.out(),
          stream
              ? PacketFields.describe(DissectedStream.open(bytes, label, keyring))
              : PacketFields.describe(DissectedPacket.open(bytes, label, keyring)));
    } catch (MalformedMessageException e) {
      throw new InvalidLineException(e.getMessage() + advice(e, bytes, keyring));
    }
  }

  private String advice(MalformedMessageException cause, byte[] bytes, Keyring keyring) {
    if (keyring.isEnabled()) {
      return cause.isReportedToPeer()
          ? " (try another -key or -label, or no key if the gossip is not encrypted)"
          : "";
    }
    if (stream) {
      return cause.isReportedToPeer() ? " (try -key)" : "";
    }
    return DissectedPacket.mayBeEncrypted(bytes)
        ? " (if the packet is complete, it may be encrypted: try -key)"
        : "";
  }

  private void label(String text) {
    if (text.getBytes(UTF_8).length > MAX_LABEL_BYTES) {
      throw new IllegalArgumentException("a label has at most " + MAX_LABEL_BYTES + " bytes");
    }
    label = text;
  }
}
