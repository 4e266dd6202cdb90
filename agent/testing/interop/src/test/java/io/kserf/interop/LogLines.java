package io.kserf.interop;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Tells the warnings and errors that show a fault from those that correct agents log when a member
 * is away or the machine is busy. The lists cover Kserf, serf 0.11 and serf 0.9.4.
 *
 * <p>Anything that is not listed is a fault. That includes messages that cannot be decoded or
 * decrypted, unknown types and versions, and unexpected names, sequence numbers and query IDs. It
 * also includes full message queues, which a small cluster fills only with a storm of messages.
 */
final class LogLines {
  private static final Pattern WARNING_OR_ERROR = Pattern.compile("\\[(WARN|ERR|ERROR)]");

  private static final List<Pattern> AWAY_OR_LATE =
      patterns(
          // A socket operation failed, because the peer is down, has hung up or is too slow.
          "(?i)connection (refused|reset|timed out)|broken pipe|i/o timeout|no route to host",
          // A stream ended early for the same reasons. In a packet, EOF means a malformed message.
          "(Push/Pull with|Failed fallback (TCP )?ping|failed to receive|read remote state"
              + "|Failed to decode ping:|agent\\.ipc:).*EOF",
          // The peer timed out while reading a ping and replied with an error, which is type 13. If
          // the peer cannot decode the ping, its own log shows that.
          "Failed fallback (TCP )?ping: [Uu]nexpected msgType \\(13\\)",
          // The ack of a probe came too late, but the ping over TCP was answered.
          "Was able to connect to .* but (UDP|other) probes failed",
          // Another member did not get this member's ack in time.
          "Refuting a (suspect|dead) message",
          // Pings piled up during a pause, and Kserf limits its replies to non-members.
          "Too many pings in the name of",
          // The seed is away or late. Serf prints the reason on the next line, and the tests check
          // the result of each join.
          "agent: (error joining|Join failed)|agent\\.mdns: Failed to join",
          // No member was there to receive a leave.
          "timeout (while waiting for graceful leave|waiting for leave broadcast)",
          // A query ended before a response was sent, or before it arrived.
          "response is past the deadline|reply for non-running query",
          // Serf's buffer has one slot per live member, so it is too small after a false failure.
          "Failed to deliver query (ack|response), dropping",
          // An event handler started late, or exited before the agent wrote its input.
          "agent: (Script|Program) .* slow, execution exceeding|Error writing payload",
          // An RPC client reads its stream late.
          "agent\\.ipc: (Dropping (logs|events?) to|.* is reading again)",
          // A stopping agent waits only two seconds for the disk.
          "the end of snapshot .* was not written within");

  private static final List<Pattern> ABOUT_ITSELF =
      patterns(
          // The agent left or stopped as requested.
          "agent: Serf shutdown detected, quitting|serf: Shutdown without a Leave",
          // The agent stopped during an operation.
          "use of closed network connection|failed: this member has stopped",
          // An RPC client disconnected, possibly in the middle of a stream.
          "agent\\.ipc: (Failed to stream|failed to decode request header)");

  private LogLines() {}

  private static List<Pattern> patterns(String... regexes) {
    return Stream.of(regexes).map(Pattern::compile).toList();
  }

  /** Whether the line is a warning or error that correct agents do not log. */
  static boolean showsAFault(String line) {
    return WARNING_OR_ERROR.matcher(line).find()
        && Stream.concat(AWAY_OR_LATE.stream(), ABOUT_ITSELF.stream())
            .noneMatch(pattern -> pattern.matcher(line).find());
  }
}
