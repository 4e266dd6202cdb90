package io.kserf.interop;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LogLinesTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "[INFO] memberlist: Suspect a has failed, no acks received",
        "[WARN] memberlist: Was able to connect to a but other probes failed, network may be"
            + " misconfigured",
        "[WARN] memberlist: Was able to connect to a over TCP but UDP probes failed, network"
            + " may be misconfigured",
        "[ERR] memberlist: Failed fallback ping: read tcp 127.0.0.1:41234->127.0.0.2:7946: i/o"
            + " timeout",
        "[ERR] memberlist: Failed fallback TCP ping: EOF",
        "[ERR] memberlist: Failed fallback TCP ping: unexpected msgType (13) from ping"
            + " from=127.0.0.2:7946",
        "[ERR] memberlist: Push/Pull with the seed failed: dial tcp 127.0.0.2:7946: connect:"
            + " connection refused",
        "[ERR] memberlist: Push/Pull with a failed: this member has stopped",
        "[ERR] memberlist: Failed to decode ping: unexpected EOF from=127.0.0.2:41234",
        "[WARN] memberlist: Refuting a suspect message (from: a)",
        "[WARN] serf: reply for non-running query (LTime: 3, ID: 1298498081) From: a",
        "[WARN] serf: Failed to deliver query response, dropping",
        "[ERR] serf: Failed to respond to conflict query: response is past the deadline",
        "[WARN] agent: Join failed: 1 error occurred:",
        "[WARN] agent: Script 'cat' slow, execution exceeding 1s",
        "[WARN] kserf: the end of snapshot a.snapshot was not written within 2 s, as the disk"
            + " hangs",
        "[WARN] serf: Shutdown without a Leave",
      })
  void aMemberThatIsAwayOrLateIsNoFault(String line) {
    assertThat(LogLines.showsAFault(line)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "[ERR] memberlist: Failed to decode ping request: unexpected EOF from=127.0.0.2:7946",
        "[ERR] serf: Error decoding user event message: EOF",
        "[ERR] memberlist: Decrypt packet failed: no installed keys could decrypt the message"
            + " from=127.0.0.2:7946",
        "[ERR] memberlist: Failed fallback TCP ping: sequence number from ack (7) doesn't"
            + " match ping (8)",
        "[ERR] memberlist: Failed fallback TCP ping: unexpected msgType (6) from ping"
            + " from=127.0.0.2:7946",
        "[ERR] memberlist: Push/Pull with a failed: remote error: unsupported encryption"
            + " version 2",
        "[ERR] memberlist: msg type (99) not supported from=127.0.0.2:7946",
        "[ERROR] memberlist: Failed to compress payload: short write",
        "[WARN] memberlist: Got ping for unexpected node 'a' from=127.0.0.2:7946",
        "[WARN] memberlist: Got invalid checksum for UDP packet: 1f2e3d4c, 4c3d2e1f",
        "[WARN] memberlist: Refuting an alive message for 'a' (127.0.0.1:7946)",
        "[WARN] serf: Received message of unknown type: 99",
        "[WARN] serf: query reply ID mismatch (Local: 1, Response: 2)",
        "[WARN] serf: Intent queue depth: 200",
        "[ERR] serf: Unsupported ping version: 2",
      })
  void aMessageThatIsNotUnderstoodOrNotExpectedIsAFault(String line) {
    assertThat(LogLines.showsAFault(line)).isTrue();
  }
}
