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
   * Shows a notice about the whole list.
   *
   * @param text the notice, or empty to remove it
   */
  void setNotice(String text);

  /** Called when the user has interrupted the command. */
  void end();

  /**
   * Returns the status to show. Serf has no {@code -watch}, so an extra status breaks no script.
   */
  static String statusOf(RpcMember member) {
    return member.isUnreachable() ? "unreachable" : member.status();
  }
}
