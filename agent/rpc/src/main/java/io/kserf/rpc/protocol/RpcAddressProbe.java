package io.kserf.rpc.protocol;

import java.util.List;

/**
 * The result of probing TCP addresses. For {@link RpcRequest.ProbeAddresses}, a refused connection
 * counts as an answer. An address that is in neither list is silent.
 *
 * @param prompt the addresses that answered the first SYN within 0.8 s, or that answered a {@link
 *     RpcRequest.ProbeEcho} in time
 * @param late the addresses that have recently answered an earlier probe after that time
 */
public record RpcAddressProbe(List<String> prompt, List<String> late) implements RpcResponse.Body {
  public RpcAddressProbe {
    prompt = List.copyOf(prompt);
    late = List.copyOf(late);
  }

  public boolean answers(String address) {
    return prompt.contains(address) || late.contains(address);
  }
}
