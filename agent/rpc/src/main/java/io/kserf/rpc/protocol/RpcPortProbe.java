package io.kserf.rpc.protocol;

import java.util.Collection;
import java.util.List;
import java.util.Set;

/**
 * The result of probing a TCP port of members. A member is in neither {@code answering} nor {@code
 * silent} if it did not answer, but one of its addresses is missing or has never answered. In that
 * case a firewall may be dropping the packets.
 *
 * @param answering the members whose machines answered at one or more addresses; a refused
 *     connection counts as an answer
 * @param answeringPartly the answering members that lack an address tag, or did not answer at every
 *     address
 * @param silent the members that answered at no address, although each of their addresses had
 *     answered before
 * @param unknown the names that the agent does not list, and so has not probed
 */
public record RpcPortProbe(
    List<String> answering, List<String> answeringPartly, List<String> silent, List<String> unknown)
    implements RpcResponse.Body {
  public RpcPortProbe {
    answering = List.copyOf(answering);
    answeringPartly = List.copyOf(answeringPartly);
    silent = List.copyOf(silent);
    unknown = List.copyOf(unknown);
  }

  /** The result of an agent that lists all requested members. */
  public RpcPortProbe(List<String> answering, List<String> answeringPartly, List<String> silent) {
    this(answering, answeringPartly, silent, List.of());
  }

  /** Returns this result for a request of which the agent lists only some members. */
  public RpcPortProbe forRequest(Collection<String> requested, Collection<String> listed) {
    return new RpcPortProbe(
        answering,
        answeringPartly,
        silent,
        requested.stream().filter(name -> !listed.contains(name)).toList());
  }

  /** Returns the members that answered at every address. */
  public List<String> answeringFully() {
    var partly = Set.copyOf(answeringPartly);
    return answering.stream().filter(name -> !partly.contains(name)).toList();
  }
}
