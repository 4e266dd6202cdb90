package io.kserf.cli.members;

import io.kserf.cli.members.MemberWatch.MemberEvent;
import io.kserf.cli.terminal.Columns;
import io.kserf.cli.terminal.Terminal;
import io.kserf.rpc.protocol.RpcMember;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The display for terminals: a table that is sorted by name, cut to fit and redrawn in place. */
final class MemberScreen implements MemberDisplay {
  private static final String CURSOR_HOME = "\u001b[H";
  private static final String CLEAR_REST_OF_LINE = "\u001b[K";
  private static final String CLEAR_BELOW = "\u001b[J";

  /** Characters from the Hangul block onwards may be two columns wide. */
  private static final int FIRST_WIDE = 0x1100;

  private final PrintStream out;
  private final Terminal terminal;
  private final Row row;
  private String notice = "";

  MemberScreen(PrintStream out, Terminal terminal, Row row) {
    this.out = out;
    this.terminal = terminal;
    this.row = row;
  }

  @Override
  public void show(List<MemberEvent> events, List<RpcMember> members) {
    Terminal.Size size = terminal.size();
    var frame = new StringBuilder(CURSOR_HOME);
    int maxLines = size.lines() - 1; // The last line is kept for the cursor.
    var lines = new ArrayList<String>();
    if (!notice.isEmpty()) {
      lines.add(Terminal.clean(notice));
    }
    lines.addAll(lines(members, Math.max(1, maxLines - lines.size())));
    for (String line : lines) {
      frame.append(cut(line, size.columns())).append(CLEAR_REST_OF_LINE).append('\n');
    }
    out.print(frame.append(CLEAR_BELOW));
    out.flush();
  }

  @Override
  public void setNotice(String text) {
    notice = text;
  }

  @Override
  public void end() {
    out.println(); // Moves past the ^C that the terminal echoes.
  }

  private List<String> lines(List<RpcMember> members, int maxLines) {
    if (members.isEmpty()) {
      return List.of("No members");
    }
    List<RpcMember> sorted =
        members.stream().sorted(Comparator.comparing(RpcMember::name)).toList();
    int visible = sorted.size() <= maxLines ? sorted.size() : maxLines - 1;
    var table = new Columns();
    for (RpcMember member : sorted.subList(0, visible)) {
      table.row(
          row.cells(member, MemberDisplay.statusOf(member)).stream()
              .map(Terminal::clean)
              .toArray(String[]::new));
    }
    List<String> lines = table.toString().lines().collect(Collectors.toList());
    if (visible < sorted.size()) {
      lines.add(countByStatus(sorted.subList(visible, sorted.size())));
    }
    return lines;
  }

  /** Returns a summary such as {@code 12 more: 9 alive, 3 failed}. */
  private static String countByStatus(List<RpcMember> hidden) {
    Map<String, Long> byStatus =
        hidden.stream()
            .collect(Collectors.groupingBy(RpcMember::status, TreeMap::new, Collectors.counting()));
    return byStatus.entrySet().stream()
        .map(entry -> entry.getValue() + " " + Terminal.clean(entry.getKey()))
        .collect(Collectors.joining(", ", hidden.size() + " more: ", ""));
  }

  /** Cuts a line to the terminal's width, because wrapped lines would scroll the table. */
  private static String cut(String line, int columns) {
    int width = 0;
    for (int i = 0; i < line.length(); i += Character.charCount(line.codePointAt(i))) {
      width += line.codePointAt(i) < FIRST_WIDE ? 1 : 2;
      if (width > columns) {
        return line.substring(0, i);
      }
    }
    return line;
  }
}
