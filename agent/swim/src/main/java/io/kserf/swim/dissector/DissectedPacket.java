package io.kserf.swim.dissector;

import io.kserf.swim.Keyring;
import io.kserf.swim.MalformedMessageException;
import io.kserf.swim.wire.EncryptionDetails;
import io.kserf.swim.wire.Label;
import io.kserf.swim.wire.PacketCodec;
import io.kserf.swim.wire.PacketEncryption;
import java.util.Arrays;
import java.util.Optional;

/**
 * A datagram layer by layer, from the outside to the inside. For tools that show packets: an agent
 * decodes them with {@link PacketCodec}, which keeps the valid parts of a malformed packet.
 *
 * @param label empty for none
 * @param encryption how it was encrypted; empty in clear
 */
public record DissectedPacket(
    String label, Optional<EncryptionDetails> encryption, PacketLayer content) {

  /**
   * @param label of the cluster; if empty, the one at the beginning of the datagram
   * @param keyring disabled for datagrams in clear; the bytes do not show whether they are
   *     encrypted
   * @throws MalformedMessageException if any part is malformed
   */
  public static DissectedPacket open(byte[] datagram, String label, Keyring keyring) {
    var clusterLabel = new Label(label.isEmpty() ? Label.textIn(datagram) : label);
    int from = clusterLabel.strip(datagram);
    if (!keyring.isEnabled()) {
      byte[] content = Arrays.copyOfRange(datagram, from, datagram.length);
      return new DissectedPacket(clusterLabel.text(), Optional.empty(), PacketLayer.open(content));
    }
    int length = datagram.length - from;
    EncryptionDetails encryption =
        PacketEncryption.decryptingOnly(keyring).open(datagram, from, length, clusterLabel.bytes());
    return new DissectedPacket(
        clusterLabel.text(), Optional.of(encryption), PacketLayer.open(encryption.plaintext()));
  }

  /**
   * Whether the datagram may be encrypted: the byte after the label is an encryption version. The
   * same values are also message types, so only a key that fits proves it.
   */
  public static boolean mayBeEncrypted(byte[] datagram) {
    int from = new Label(Label.textIn(datagram)).header().length;
    return from < datagram.length && (datagram[from] == 0 || datagram[from] == 1);
  }
}
