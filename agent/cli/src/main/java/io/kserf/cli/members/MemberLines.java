package io.kserf.cli.members;

import io.kserf.cli.members.MemberWatch.MemberEvent;
import io.kserf.cli.terminal.Terminal;
import io.kserf.rpc.protocol.RpcMember;
import java.io.PrintStream;
import java.time.Clock;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The display for files and pipes: prints one line for each member, and then one for each change.
 */
final class MemberLines implements MemberDisplay {
  static final DateTimeFormatter TIME =
      new DateTimeFormatterBuilder().appendInstant(3).toFormatter();
  static final String GAP = "  ";

  private final PrintStream out;
  private final Clock clock;
  private final Row row;
  private final Map<String, String> shown = new HashMap<>();
  private String notice = "";

  MemberLines(PrintStream out, Clock clock, Row row) {
    this.out = out;
    this.clock = clock;
    this.row = row;
  }

  /**
   * Events are printed first, because the list shows their result. The agent filters the list but
   * not the events, so events are printed only for members that are or were in the list.
   */
  @Override
  public void show(List<MemberEvent> events, List<RpcMember> members) {
    Map<String, RpcMember> listed = new LinkedHashMap<>();
    members.forEach(member -> listed.put(member.name(), member));
    Set<String> reported = new HashSet<>();
    for (MemberEvent item : events) {
      String name = item.member().name();
      if (listed.containsKey(name) || shown.containsKey(name)) {
        printIfChanged(item.member(), statusAfter(item));
        reported.add(name);
      }
    }
    members.forEach(member -> printIfChanged(member, MemberDisplay.statusOf(member)));
    for (String name : List.copyOf(shown.keySet())) {
      if (!listed.containsKey(name)) {
        shown.remove(name);
        if (!reported.contains(name)) {
          print(Terminal.clean(name) + GAP + "gone");
        }
      }
    }
  }

  @Override
  public void setNotice(String text) {
    if (!text.equals(notice) && !text.isEmpty()) {
      print(Terminal.clean(text));
    }
    notice = text;
  }

  @Override
  public void end() {}

  private void printIfChanged(RpcMember member, String status) {
    String text =
        String.join(GAP, row.cells(member, status).stream().map(Terminal::clean).toList())
            .stripTrailing();
    if (!text.equals(shown.put(member.name(), text))) {
      print(text);
    }
  }

  private void print(String text) {
    out.println(TIME.format(clock.instant()) + GAP + text);
  }

  /** Returns the member's status after the event. The status inside the event may be outdated. */
  private static String statusAfter(MemberEvent event) {
    return switch (event.event()) {
      case "member-join" -> "alive";
      case "member-leave" -> "left";
      case "member-failed" -> "failed";
      case "member-reap" -> "reaped";
      default -> MemberDisplay.statusOf(event.member());
    };
  }
}
