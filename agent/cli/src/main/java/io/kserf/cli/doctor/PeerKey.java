package io.kserf.cli.doctor;

import static io.kserf.cli.doctor.Finding.fail;
import static io.kserf.cli.doctor.Finding.ok;
import static io.kserf.cli.doctor.Finding.warn;

import io.kserf.node.GossipCredentials;
import io.kserf.spectator.StreamAnswer;
import io.kserf.swim.EncryptionMismatch;

/** Compares a peer's keys with ours. The peer's response to a TCP ping shows what differs. */
final class PeerKey {
  static final String ENCRYPTION_REMEDY =
      "any host that can reach the port can join and read gossip: give every member a key (kserf keygen)";

  private PeerKey() {}

  /** Returns the finding for a peer that responded. Must not be called for other peers. */
  static Finding of(String check, StreamAnswer answer, GossipCredentials credentials) {
    return switch (answer) {
      case StreamAnswer.Answered _ when credentials.keyring().isEnabled() ->
          ok(check, "the peer has our key " + credentials.primaryFingerprint());
      case StreamAnswer.Answered _ ->
          warn(check, "gossip is not encrypted there", ENCRYPTION_REMEDY);
      case StreamAnswer.UnknownKey _ -> unknownKey(check, credentials);
      case StreamAnswer.Rejected(String error, boolean underOurKey) ->
          rejected(check, error, underOurKey, credentials);
      case StreamAnswer.Closed _ ->
          fail(
              check,
              "the peer closed the connection without an answer",
              "-label may differ from the cluster's, the peer may not allow this host (-cidr-allowed),"
                  + " or this may not be a gossip port");
      case StreamAnswer.NotMemberlist(String why) ->
          fail(
              check,
              "the peer does not speak memberlist: " + why,
              "another program is using this port; the agent's port is set by -bind, and defaults to 7946");
      case StreamAnswer.Refused _,
          StreamAnswer.Silent _,
          StreamAnswer.Hung _,
          StreamAnswer.Broken _ ->
          throw new IllegalArgumentException("there was no answer: " + answer);
    };
  }

  private static Finding unknownKey(String check, GossipCredentials credentials) {
    return credentials.keyring().isEnabled()
        ? fail(
            check,
            "the peer has other keys than ours, " + credentials.primaryFingerprint(),
            "compare kserf keys -list on both hosts, and pass that cluster's -encrypt or -keyring-file")
        : fail(
            check,
            "gossip is encrypted there, and no key was given",
            "pass -encrypt KEY or -keyring-file FILE; this host's agent needs the same key");
  }

  private static Finding rejected(
      String check, String error, boolean underOurKey, GossipCredentials credentials) {
    if (EncryptionMismatch.of(error) == EncryptionMismatch.RECEIVER_HAS_NO_KEY) {
      return fail(
          check,
          "gossip is not encrypted there, and a key was given",
          "start the peer with the same key, or run this check without a key");
    }
    if (underOurKey) {
      return fail(
          check,
          "the peer knows one of our keys, but not the primary one, "
              + credentials.primaryFingerprint(),
          "a key rotation is incomplete: run kserf keys -install and then -use with the primary key");
    }
    return fail(check, "the peer refused: " + error, "see the peer's log");
  }
}
