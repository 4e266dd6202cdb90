package io.kserf.serf.membership;

import io.kserf.serf.SerfException;
import io.kserf.serf.wire.Tags;
import io.kserf.swim.SwimConfig;
import io.kserf.swim.table.Identity;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * The local member's tags and their encoding as metadata. The tags are sorted, so that equal tags
 * have equal encodings.
 */
public final class LocalTags {
  /** The first protocol version with tags. Earlier versions have only a role. */
  private static final int TAGS_PROTOCOL = 3;

  private final int protocol;
  private Map<String, String> tags = Map.of();
  private byte[] meta = new byte[0];

  public LocalTags(SwimConfig config, Map<String, String> tags) {
    this.protocol = config.protocolCurrent();
    set(tags);
  }

  public Map<String, String> tags() {
    return tags;
  }

  public byte[] meta() {
    return meta;
  }

  /**
   * @throws SerfException if the new tags are too large to be gossiped. The old tags are then kept
   */
  public void set(Map<String, String> newTags) {
    Map<String, String> sorted = Collections.unmodifiableMap(new TreeMap<>(newTags));
    byte[] encoded = protocol < TAGS_PROTOCOL ? Tags.encodeRole(sorted) : Tags.encode(sorted);
    if (encoded.length > Identity.MAX_META_BYTES) {
      throw new SerfException(
          "Encoded length of tags exceeds limit of " + Identity.MAX_META_BYTES + " bytes");
    }
    tags = sorted;
    meta = encoded;
  }
}
