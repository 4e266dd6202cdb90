package io.kserf.serf.wire;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kserf.swim.Keyring;
import io.kserf.swim.MalformedMessageException;
import io.kserf.swim.msgpack.IntegerEncoding;
import io.kserf.swim.wire.Message;
import io.kserf.swim.wire.PacketCodec;
import io.kserf.swim.wire.StreamCodec;
import io.kserf.swim.wire.StreamRole;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** Messages that Serf sent, extracted from memberlist's packets and streams. */
final class GoldenVectors {
  private GoldenVectors() {}

  /**
   * One packet, or one direction of a stream.
   *
   * @param decoded the description in the capture, layer by layer
   */
  record Capture(String name, IntegerEncoding dialect, List<Message> messages, JsonNode decoded) {

    /** Serf's own messages: user messages, and the user state of a push/pull. */
    List<byte[]> serfMessages() {
      return messages.stream()
          .flatMap(
              message ->
                  switch (message) {
                    case Message.User user -> Stream.of(user.payload());
                    case Message.PushPull state -> Stream.of(state.userState());
                    default -> Stream.empty();
                  })
          .toList();
    }

    /** Returns the descriptions under any of these keys, in packet order. */
    List<JsonNode> described(String... keys) {
      var found = new ArrayList<JsonNode>();
      collect(decoded, List.of(keys), found);
      return found;
    }

    private static void collect(JsonNode node, List<String> keys, List<JsonNode> found) {
      if (node.isObject()) {
        node.properties()
            .forEach(
                entry -> {
                  if (keys.contains(entry.getKey()) && entry.getValue().isObject()) {
                    found.add(entry.getValue());
                  } else {
                    collect(entry.getValue(), keys, found);
                  }
                });
      } else if (node.isArray()) {
        node.forEach(element -> collect(element, keys, found));
      }
    }

    @Override
    public String toString() {
      return name;
    }
  }

  static JsonNode read(String file) {
    try (var in = GoldenVectors.class.getResourceAsStream("/vectors/" + file)) {
      return new ObjectMapper().readTree(in);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static List<Capture> all() {
    var captures = new ArrayList<Capture>();
    for (String file :
        List.of(
            "udp-plain.json",
            "udp-compressed.json",
            "udp-encrypted-aes128.json",
            "udp-encrypted-aes256.json",
            "udp-msgpack-v2.json")) {
      captures.addAll(packets(file));
    }
    captures.addAll(streams());
    return captures;
  }

  private static List<Capture> packets(String file) {
    JsonNode root = read(file);
    var codec = new PacketCodec("", false, keyring(root.path("keys_b64")), new SplittableRandom(1));
    var dialect = file.contains("-v2") ? IntegerEncoding.SIGNED : IntegerEncoding.UNSIGNED;
    var captures = new ArrayList<Capture>();
    for (JsonNode vector : root.get("vectors")) {
      captures.add(
          new Capture(
              file + ": " + vector.get("name").asText(),
              dialect,
              open(codec, hex(vector)),
              vector.get("decoded")));
    }
    return captures;
  }

  private static List<Message> open(PacketCodec codec, byte[] datagram) {
    var messages = new ArrayList<Message>();
    codec.decode(
        datagram,
        new PacketCodec.Sink() {
          @Override
          public void onMessage(Message message) {
            messages.add(message);
          }

          @Override
          public void onMalformed(MalformedMessageException cause) {
            throw cause;
          }
        });
    return messages;
  }

  /** Only the agent's streams are used, because streams of plain memberlist carry no Serf state. */
  private static List<Capture> streams() {
    JsonNode root = read("tcp-gossip.json");
    var captures = new ArrayList<Capture>();
    for (JsonNode vector : root.get("vectors")) {
      String name = vector.get("name").asText();
      if (name.startsWith("label") || name.startsWith("v0")) {
        continue;
      }
      String keys =
          name.startsWith("aes128") ? "aes128" : name.startsWith("aes256") ? "aes256" : "";
      var codec =
          new StreamCodec(
              "", false, keyring(root.path("keys_b64").path(keys)), new SplittableRandom(1));
      var dialect = name.startsWith("v2") ? IntegerEncoding.SIGNED : IntegerEncoding.UNSIGNED;
      for (StreamRole side : StreamRole.values()) {
        JsonNode stream =
            vector.get(side == StreamRole.CLIENT ? "client_to_server" : "server_to_client");
        captures.add(
            new Capture(
                "tcp-gossip.json: " + name + " " + side,
                dialect,
                List.of(codec.decode(hex(stream), side)),
                stream.get("decoded")));
      }
    }
    return captures;
  }

  private static Keyring keyring(JsonNode keys) {
    var raw = new ArrayList<byte[]>();
    keys.forEach(key -> raw.add(Base64.getDecoder().decode(key.asText())));
    return new Keyring(raw);
  }

  private static byte[] hex(JsonNode vector) {
    return HexFormat.of().parseHex(vector.get("hex").asText());
  }
}
