package io.kserf.cli.packet;

import io.kserf.cli.command.CommandConsole;
import io.kserf.cli.command.CommandException;
import io.kserf.cli.json.GoJson;
import io.kserf.cli.packet.HexLines.InvalidLineException;
import io.kserf.swim.Keyring;
import io.kserf.swim.MalformedMessageException;
import io.kserf.swim.SwimException;
import io.kserf.swim.dissector.DissectedPacket;
import io.kserf.swim.dissector.DissectedStream;
import java.util.Base64;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Decodes and prints lines of captured gossip, with the keys and the label given to {@code packet}.
 */
final class PacketDecoder {
  /** The maximum size of a UDP packet. */
  static final int MAX_PACKET_BYTES = 64 << 10;

  /** A message of 20 MiB, and the headers around it. */
  static final int MAX_STREAM_BYTES = (20 << 20) + 1_024;

  private static final Pattern CONTROLS = Pattern.compile("\\p{Cc}");

  private final List<String> keys;
  private final String label;
  private final boolean stream;

  PacketDecoder(List<String> keys, String label, boolean stream) {
    this.keys = keys;
    this.label = label;
    this.stream = stream;
  }

  /** Errors do not show the text: it may be a key with a typing error. */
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

  /** Returns the exit code. */
  int decodeLines(CommandConsole console) {
    Keyring keyring = keyring();
    var lines =
        stream
            ? new HexLines(console.in(), MAX_STREAM_BYTES, "more than 20 MiB")
            : new HexLines(
                console.in(),
                MAX_PACKET_BYTES,
                "more than 65,536 bytes (a TCP stream needs -stream)");
    int exit = 0;
    while (true) {
      try {
        byte[] bytes = lines.next();
        if (bytes.length == 0) {
          return exit;
        }
        print(bytes, keyring, console);
      } catch (InvalidLineException e) {
        console.out().flush();
        // It may quote a label, which any host may have sent.
        String why = CONTROLS.matcher(String.valueOf(e.getMessage())).replaceAll("?");
        console.err().println("line " + lines.number() + ": " + why);
        exit = 1;
      }
    }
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
          ? " (try another -key or -label, or none where nothing is encrypted)"
          : "";
    }
    if (stream) {
      return cause.isReportedToPeer() ? " (try -key)" : "";
    }
    return DissectedPacket.mayBeEncrypted(bytes)
        ? " (if it is all there, it may be encrypted: try -key)"
        : "";
  }
}
