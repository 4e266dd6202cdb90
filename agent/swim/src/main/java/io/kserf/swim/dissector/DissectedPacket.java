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
 * The layers of a datagram, from the outside to the inside, for tools that display packets. Members
 * decode packets with {@link PacketCodec} instead, which keeps the valid parts of a malformed
 * packet.
 *
 * @param label the cluster's label, or empty for none
 * @param encryption how the datagram was encrypted, or empty for cleartext
 */
public record DissectedPacket(
    String label, Optional<EncryptionDetails> encryption, PacketLayer content) {

  /**
   * @param label the cluster's label. If it is empty, the label at the start of the datagram is
   *     used
   * @param keyring a disabled keyring for cleartext datagrams. The bytes alone do not show whether
   *     a datagram is encrypted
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
    var decryption = new PacketEncryption(keyring, PacketEncryption.NO_NONCES);
    EncryptionDetails encryption = decryption.open(datagram, from, length, clusterLabel.bytes());
    return new DissectedPacket(
        clusterLabel.text(), Optional.of(encryption), PacketLayer.open(encryption.plaintext()));
  }

  /**
   * Returns whether the byte after the label is an encryption version. The same values are also
   * message types, so only successful decryption proves that the datagram is encrypted.
   */
  public static boolean mayBeEncrypted(byte[] datagram) {
    int from = new Label(Label.textIn(datagram)).header().length;
    return from < datagram.length && (datagram[from] == 0 || datagram[from] == 1);
  }
}
