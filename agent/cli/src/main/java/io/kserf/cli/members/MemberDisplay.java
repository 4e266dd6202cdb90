package io.kserf.cli.members;

import io.kserf.rpc.protocol.RpcMember;
import java.util.List;

/** How {@code members -watch} shows the members that match its filters. */
interface MemberDisplay {
  /** The columns that are shown for a member. */
  interface Row {
    List<String> cells(RpcMember member, String status);
  }

  /**
   * @param events the events since the last call
   * @param members the current list
   */
  void show(List<MemberWatch.MemberEvent> events, List<RpcMember> members);

  /**
   * Shows a notice about the whole list, as long as there is one.
   *
   * @param text empty for none
   */
  void setNotice(String text);

  /** Called when the user has interrupted the command. */
  void end();

  /** The status to show. Serf has no {@code -watch}, so no script expects only Serf's statuses. */
  static String statusOf(RpcMember member) {
    return member.isUnreachable() ? "unreachable" : member.status();
  }
}
