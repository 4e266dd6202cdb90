package io.kserf.operator.cluster.encryption;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.SecureRandom;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GossipKeyringTest {
  private static final String A = "AAAAAAAAAAAAAAAAAAAAAA==";
  private static final String B = "JSLwTNLLnJJNo3ZF1kwGxqEj63v+Myd0lLS0X/u80lM=";

  @Test
  void aNewKeyringHasOneKeyOf32BytesAndIsReadBackAsItIs() {
    var keyring = GossipKeyring.generate(new SecureRandom());

    assertThat(Base64.getDecoder().decode(keyring.keys().getFirst())).hasSize(32);
    assertThat(GossipKeyring.parse(keyring.toJson())).contains(keyring);
    assertThat(GossipKeyring.generate(new SecureRandom())).isNotEqualTo(keyring);
  }

  @Test
  void serfsKeyringFileIsRead() {
    var text = "[\n  \"%s\",\n  \"%s\"\n]".formatted(A, B);

    assertThat(GossipKeyring.parse(text)).contains(new GossipKeyring(List.of(A, B)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "[]",
        "{}",
        "[1]",
        "[\"not base64\"]",
        "[\"QUFBQQ==\"]",
        "[\"AAAAAAAAAAAAAAAAAAAAAA==\", null]",
        "\"AAAAAAAAAAAAAAAAAAAAAA==\"",
        "[\"AAAAAAAAAAAAAAAAAAAAAA==\""
      })
  void anInvalidKeyringIsRejected(String text) {
    assertThat(GossipKeyring.parse(text)).isEmpty();
  }

  @Test
  void aLostKeyringIsRecoveredByTheFingerprintOfItsPrimaryKey() {
    var lost = new GossipKeyring(List.of(B, A));

    assertThat(GossipKeyring.recover(List.of(A, B), lost.fingerprint())).contains(lost);
    assertThat(GossipKeyring.recover(List.of(A), lost.fingerprint())).isEmpty();
    assertThat(GossipKeyring.recover(List.of(), lost.fingerprint())).isEmpty();
  }

  @Test
  void toStringContainsNoKey() {
    var keyring = new GossipKeyring(List.of(B));

    assertThat(keyring.toString()).contains("sha256:").doesNotContain(B);
  }
}
