package io.kserf.rpc.protocol;

import java.util.List;
import java.util.Set;

/**
 * What an agent found at a TCP port of members. Members that are neither answering nor silent did
 * not answer, but one of their addresses is missing or has never answered, so a firewall may drop
 * the packets.
 *
 * @param answering names of the members whose machines answered at one address or more, even if
 *     they refused the connection
 * @param answeringPartly those of them that lack an address tag, or did not answer at every address
 * @param silent names of those that answered at no address, although they had at each before
 */
public record RpcPortProbe(
    List<String> answering, List<String> answeringPartly, List<String> silent) {
  public RpcPortProbe {
    answering = List.copyOf(answering);
    answeringPartly = List.copyOf(answeringPartly);
    silent = List.copyOf(silent);
  }

  /** Names of the members that answered at every address. */
  public List<String> answeringFully() {
    var partly = Set.copyOf(answeringPartly);
    return answering.stream().filter(name -> !partly.contains(name)).toList();
  }
}
