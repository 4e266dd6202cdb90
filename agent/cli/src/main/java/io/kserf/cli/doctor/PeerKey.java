package io.kserf.cli.doctor;

import static io.kserf.cli.doctor.Finding.fail;
import static io.kserf.cli.doctor.Finding.ok;
import static io.kserf.cli.doctor.Finding.warn;

import io.kserf.node.GossipCredentials;
import io.kserf.spectator.StreamAnswer;

/** Compares a peer's keys with ours, by its answer over TCP: its error shows what differs. */
final class PeerKey {
  private static final String NOT_CONFIGURED = "encryption is not configured";

  private PeerKey() {}

  /** Must not be called if there was no answer. */
  static Finding of(String check, StreamAnswer answer, GossipCredentials credentials) {
    return switch (answer) {
      case StreamAnswer.Answered _ when credentials.keyring().isEnabled() ->
          ok(check, "the peer has our key " + credentials.primaryFingerprint());
      case StreamAnswer.Answered _ ->
          warn(
              check,
              "gossip is not encrypted there",
              "any host that reaches the port can join and read: give every member a key (kserf keygen)");
      case StreamAnswer.UnknownKey _ -> unknownKey(check, credentials);
      case StreamAnswer.Rejected(String error, boolean underOurKey) ->
          rejected(check, error, underOurKey, credentials);
      case StreamAnswer.Closed _ ->
          fail(
              check,
              "the peer closed the connection without an answer",
              "-label must be the cluster's; or its agent does not listen to this host (-cidr-allowed);"
                  + " or it is no gossip port");
      case StreamAnswer.NotMemberlist(String why) ->
          fail(
              check,
              "the peer does not speak memberlist: " + why,
              "another program has the port; the agent's own is in -bind, by default 7946");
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
            "compare kserf keys -list there and here; give -encrypt or -keyring-file of that cluster")
        : fail(
            check,
            "gossip is encrypted there, and no key was given",
            "give -encrypt KEY or -keyring-file FILE; the agent here needs the same key");
  }

  private static Finding rejected(
      String check, String error, boolean underOurKey, GossipCredentials credentials) {
    if (error.contains(NOT_CONFIGURED)) {
      return fail(
          check,
          "gossip is not encrypted there, and a key was given",
          "start that agent with the same key, or check without one");
    }
    if (underOurKey) {
      return fail(
          check,
          "the peer knows one of our keys, but not the primary one, "
              + credentials.primaryFingerprint(),
          "a change of keys is half done: kserf keys -install it, then -use it");
    }
    return fail(check, "the peer refused: " + error, "its log says more");
  }
}
