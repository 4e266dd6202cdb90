package io.kserf.operator.agents.membership;

import io.kserf.api.v1alpha1.members.ObservedMemberStatus;
import io.kserf.operator.common.agents.AgentView;
import io.kserf.operator.common.agents.MemberObservation;
import java.util.Arrays;
import java.util.Map;

/** Views for tests: {@code view("a", alive("a"), failed("b"))}. */
public final class Views {

  private Views() {}

  public static AgentView view(String agent, MemberObservation... members) {
    return AgentView.of(agent, Arrays.asList(members));
  }

  public static MemberObservation alive(String name) {
    return seen(name, ObservedMemberStatus.ALIVE);
  }

  public static MemberObservation failed(String name) {
    return seen(name, ObservedMemberStatus.FAILED);
  }

  public static MemberObservation left(String name) {
    return seen(name, ObservedMemberStatus.LEFT);
  }

  public static MemberObservation seen(String name, ObservedMemberStatus status) {
    return new MemberObservation(name, name + ":7946", status, null, Map.of());
  }
}
