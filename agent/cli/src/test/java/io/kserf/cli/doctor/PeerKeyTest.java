package io.kserf.cli.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.cli.doctor.Finding.Verdict;
import io.kserf.node.GossipCredentials;
import io.kserf.spectator.StreamAnswer;
import io.kserf.swim.Keyring;
import io.kserf.swim.wire.Message;
import java.util.List;
import org.junit.jupiter.api.Test;

class PeerKeyTest {
  private static final GossipCredentials PLAIN = new GossipCredentials("", Keyring.disabled());
  private static final GossipCredentials KEYED =
      new GossipCredentials("", new Keyring(List.of(new byte[16], new byte[32])));

  private static Finding of(StreamAnswer answer, GossipCredentials credentials) {
    return PeerKey.of("key", answer, credentials);
  }

  @Test
  void anAckUnderOurKeyNamesTheKeyByItsFingerprint() {
    Finding finding = of(new StreamAnswer.Answered(new Message.Ack(1, null)), KEYED);
    assertThat(finding.verdict()).isEqualTo(Verdict.OK);
    assertThat(finding.found()).contains(Keyring.fingerprint(new byte[16]));
  }

  @Test
  void anAckInClearWarnsThatNothingIsEncrypted() {
    assertThat(of(new StreamAnswer.Answered(new Message.Ack(1, null)), PLAIN).verdict())
        .isEqualTo(Verdict.WARN);
  }

  @Test
  void anAnswerThatCannotBeReadIsUnderAnotherKeyOrNeedsOne() {
    assertThat(of(new StreamAnswer.UnknownKey(), KEYED).found()).contains("other keys than ours");
    assertThat(of(new StreamAnswer.UnknownKey(), PLAIN).found()).contains("no key was given");
  }

  @Test
  void aPeerWithoutKeysIsReportedAsUnencrypted() {
    var answer =
        new StreamAnswer.Rejected(
            "remote state is encrypted and encryption is not configured", false);
    assertThat(of(answer, KEYED).found())
        .isEqualTo("gossip is not encrypted there, and a key was given");
  }

  @Test
  void aRefusalUnderOurSecondKeyMeansAnUnfinishedChangeOfKeys() {
    var answer = new StreamAnswer.Rejected("no installed keys could decrypt the message", true);
    assertThat(of(answer, KEYED).found()).contains("but not the primary one");
  }

  @Test
  void everyFailureHasARemedyAndNoneNamesAKey() {
    List<StreamAnswer> answers =
        List.of(
            new StreamAnswer.UnknownKey(),
            new StreamAnswer.Rejected("other", false),
            new StreamAnswer.Closed(),
            new StreamAnswer.NotMemberlist("HTTP"));
    for (StreamAnswer answer : answers) {
      for (GossipCredentials credentials : List.of(PLAIN, KEYED)) {
        Finding finding = of(answer, credentials);
        assertThat(finding.isFailure()).isTrue();
        assertThat(finding.remedy()).isNotEmpty();
        assertThat(finding.found()).doesNotContain("AAAAAAAA");
      }
    }
  }
}
