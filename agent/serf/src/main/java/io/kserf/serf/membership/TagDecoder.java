package io.kserf.serf.membership;

import io.kserf.serf.SerfMember.Versions;
import io.kserf.serf.wire.Tags;
import io.kserf.swim.MalformedMessageException;
import io.kserf.swim.table.Identity;
import java.util.Arrays;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the tags in identities. Members of a cluster have similar tags, so recently decoded
 * strings are reused to save memory.
 */
public final class TagDecoder {
  private static final int RECENT_TEXTS = 256;

  /** A cache indexed by hash, in which a newer string replaces an older one. */
  private final @Nullable String[] recentTexts = new String[RECENT_TEXTS];

  private byte[] recentVersionBytes = {};
  private Versions recentVersions = new Versions(0, 0, 0, 0, 0, 0);

  public DecodedTags decode(Identity identity) {
    return identity.view(DecodedTags.class, this::decodeUncached);
  }

  DecodedTags decodeUncached(Identity identity) {
    Versions versions = versionsIn(identity.versions());
    try {
      return new DecodedTags(Tags.decode(identity.meta(), this::shareText), versions, null);
    } catch (MalformedMessageException e) {
      return new DecodedTags(Map.of(), versions, e);
    }
  }

  private String shareText(String text) {
    int hash = text.hashCode();
    int slot = (hash ^ hash >>> 16) & RECENT_TEXTS - 1;
    String recent = recentTexts[slot];
    if (recent != null && recent.equals(text)) {
      return recent;
    }
    recentTexts[slot] = text;
    return text;
  }

  private Versions versionsIn(byte[] numbers) {
    if (!Arrays.equals(numbers, recentVersionBytes)) {
      int[] v = new int[6];
      for (int i = 0; i < Math.min(v.length, numbers.length); i++) {
        v[i] = numbers[i] & 0xff;
      }
      recentVersions = new Versions(v[0], v[1], v[2], v[3], v[4], v[5]);
      recentVersionBytes = numbers;
    }
    return recentVersions;
  }

  /**
   * The tags and protocol versions of an identity. The value is cached in the identity and shared.
   *
   * @param tags immutable; empty if the tags are malformed
   * @param problem the decoding error, or null
   */
  public record DecodedTags(
      Map<String, String> tags, Versions versions, @Nullable MalformedMessageException problem) {

    static DecodedTags of(Identity identity) {
      return identity.view(DecodedTags.class, unread -> new TagDecoder().decodeUncached(unread));
    }
  }
}
