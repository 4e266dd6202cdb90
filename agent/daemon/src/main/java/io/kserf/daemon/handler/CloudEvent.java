package io.kserf.daemon.handler;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.kserf.serf.ClusterEvent;
import io.kserf.serf.FailureCause;
import io.kserf.serf.SerfMember;
import io.kserf.swim.msgpack.GoString;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;

/**
 * Encodes an event as a CloudEvent 1.0 in structured JSON mode. Invalid UTF-8 in names becomes
 * replacement characters, and a payload that is not UTF-8 is sent as base64.
 */
final class CloudEvent {
  static final String CONTENT_TYPE = "application/cloudevents+json";

  private static final JsonFactory JSON = new JsonFactory();

  private final JsonGenerator json;

  private CloudEvent(JsonGenerator json) {
    this.json = json;
  }

  /**
   * @param self the name of this member
   */
  static byte[] of(ReceivedEvent received, String self) {
    var bytes = new ByteArrayOutputStream();
    try (JsonGenerator json = JSON.createGenerator(bytes)) {
      new CloudEvent(json).write(received, self);
    } catch (IOException e) {
      throw new UncheckedIOException(e); // Writing to a byte array cannot fail.
    }
    return bytes.toByteArray();
  }

  private void write(ReceivedEvent received, String self) throws IOException {
    ClusterEvent event = received.event();
    json.writeStartObject();
    json.writeStringField("specversion", "1.0");
    json.writeStringField("id", received.id());
    json.writeStringField("source", "serf://" + uriEncode(self));
    json.writeStringField("type", "io.kserf." + HandlerInput.kindOf(event).replace('-', '.'));
    json.writeStringField("time", received.time().truncatedTo(ChronoUnit.MILLIS).toString());
    json.writeStringField("datacontenttype", "application/json");
    switch (event) {
      case ClusterEvent.Members members -> writeMembers(members);
      case ClusterEvent.User user ->
          writeData(user.name(), user.lamportTime(), received.namespace(), user.payload());
      case ClusterEvent.Query query ->
          writeData(query.name(), query.lamportTime(), received.namespace(), query.payload());
    }
    json.writeEndObject();
    json.writeEndObject();
  }

  /** A gossiped event has a Lamport time, and any other event has a namespace instead. */
  private void writeData(String name, long lamportTime, String namespace, byte[] payload)
      throws IOException {
    if (!name.isEmpty()) { // CloudEvents forbids an empty subject.
      json.writeStringField("subject", replaceInvalidUtf8(name));
    }
    json.writeObjectFieldStart("data");
    json.writeStringField("name", replaceInvalidUtf8(name));
    if (namespace.isEmpty()) {
      json.writeFieldName("ltime");
      json.writeNumber(Long.toUnsignedString(lamportTime));
    } else {
      json.writeStringField("namespace", namespace);
    }
    try {
      String text = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(payload)).toString();
      json.writeStringField("payload", text);
    } catch (CharacterCodingException e) {
      json.writeStringField("payload_base64", Base64.getEncoder().encodeToString(payload));
    }
  }

  private void writeMembers(ClusterEvent.Members event) throws IOException {
    json.writeObjectFieldStart("data");
    json.writeArrayFieldStart("members");
    for (SerfMember member : event.members()) {
      json.writeStartObject();
      json.writeStringField("name", replaceInvalidUtf8(member.name()));
      json.writeStringField("addr", member.address().ipText());
      json.writeNumberField("port", member.address().port());
      json.writeStringField("status", member.status().text());
      if (member.failureCause() != FailureCause.UNKNOWN) {
        json.writeStringField("failureCause", member.failureCause().text());
      }
      json.writeObjectFieldStart("tags");
      for (Map.Entry<String, String> tag : new TreeMap<>(member.tags()).entrySet()) {
        json.writeStringField(replaceInvalidUtf8(tag.getKey()), replaceInvalidUtf8(tag.getValue()));
      }
      json.writeEndObject();
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  private static String uriEncode(String name) {
    return URLEncoder.encode(replaceInvalidUtf8(name), StandardCharsets.UTF_8).replace("+", "%20");
  }

  private static String replaceInvalidUtf8(String name) {
    return new String(GoString.encode(name), StandardCharsets.UTF_8);
  }
}
