package io.kserf.serf.wire;

import java.util.HexFormat;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Unencrypted packets and streams, exactly as HashiCorp's Serf sent them. */
public final class RecordedMessages {
  private RecordedMessages() {}

  public static Stream<byte[]> datagrams() {
    return Stream.of("udp-plain.json", "udp-compressed.json", "udp-msgpack-v2.json")
        .flatMap(file -> hex(file, "/hex"));
  }

  /** Returns the client side of each stream. */
  public static Stream<byte[]> dialled() {
    return hex("tcp-gossip.json", "/client_to_server/hex");
  }

  private static Stream<byte[]> hex(String file, String pointer) {
    var vectors = GoldenVectors.read(file).get("vectors");
    return StreamSupport.stream(vectors.spliterator(), false)
        .map(vector -> HexFormat.of().parseHex(vector.at(pointer).asText()));
  }
}
