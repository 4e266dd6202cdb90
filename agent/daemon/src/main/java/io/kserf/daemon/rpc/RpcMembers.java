package io.kserf.daemon.rpc;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.kserf.rpc.protocol.RpcComparison;
import io.kserf.rpc.protocol.RpcCoordinate;
import io.kserf.rpc.protocol.RpcMember;
import io.kserf.rpc.protocol.RpcRequest.MembersFiltered;
import io.kserf.serf.Coordinate;
import io.kserf.serf.SerfMember;
import io.kserf.serf.query.BoundedRegex;
import io.kserf.spectator.ViewComparison;
import io.kserf.swim.Address;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Converts members to their RPC form, and implements the filter of {@code members-filtered}. */
public final class RpcMembers {
  private RpcMembers() {}

  public static List<RpcMember> of(List<SerfMember> members) {
    return members.stream().map(RpcMembers::of).toList();
  }

  private static RpcMember of(SerfMember member) {
    SerfMember.Versions versions = member.versions();
    return new RpcMember(
        member.name(),
        member.address().ip(),
        member.address().port(),
        member.tags(),
        member.status().text(),
        member.failureCause().text(),
        versions.protocolMin(),
        versions.protocolMax(),
        versions.protocolCurrent(),
        versions.delegateMin(),
        versions.delegateMax(),
        versions.delegateCurrent(),
        member.isUnreachable());
  }

  public static RpcComparison comparison(ViewComparison comparison) {
    List<RpcComparison.Group> groups =
        comparison.groups().stream()
            .map(
                group ->
                    new RpcComparison.Group(
                        List.copyOf(group.views().keySet()), addresses(group.alive())))
            .toList();
    return new RpcComparison(groups, comparison.lines(), comparison.silent());
  }

  private static Map<String, String> addresses(Map<String, Address> members) {
    var texts = new HashMap<String, String>();
    members.forEach((name, address) -> texts.put(name, address.toString()));
    return texts;
  }

  public static RpcCoordinate coordinate(Coordinate known) {
    return new RpcCoordinate(known.vec(), known.error(), known.adjustment(), known.height());
  }

  static boolean matchesAll(MembersFiltered filter) {
    return filter.name().isEmpty() && filter.status().isEmpty() && filter.tags().isEmpty();
  }

  /**
   * @throws ConnectionRejectedException if an expression is invalid, because Serf then closes the
   *     connection without a response
   */
  public static List<SerfMember> filter(List<SerfMember> members, MembersFiltered filter) {
    Pattern name = compile(filter.name());
    Pattern status = compile(filter.status());
    Map<String, Pattern> tags = new HashMap<>();
    filter.tags().forEach((tag, expression) -> tags.put(tag, compile(expression)));
    return members.stream()
        .filter(member -> filter.name().isEmpty() || name.matcher(member.name()).find())
        .filter(
            member -> filter.status().isEmpty() || status.matcher(member.status().text()).find())
        .filter(
            member ->
                tags.entrySet().stream()
                    .allMatch(tag -> tag.getValue().matcher(member.tag(tag.getKey())).find()))
        .toList();
  }

  /**
   * Anchors the expression as Serf does, without a group: {@code a|b} means {@code ^a} or {@code
   * b$}.
   */
  private static Pattern compile(String expression) {
    try {
      return BoundedRegex.compile("^" + expression + "$");
    } catch (PatternSyntaxException e) {
      throw new ConnectionRejectedException("Failed to compile regex: " + e.getMessage());
    }
  }
}
