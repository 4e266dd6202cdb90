package io.kserf.playground;

import io.fabric8.kubernetes.api.model.Pod;
import java.util.HashMap;
import java.util.Map;

/**
 * Gives each pod that is not on the host network its own loopback address. As with a real pod
 * network, a released address is assigned again only after all others. Not thread-safe.
 */
final class PodAddresses {
  /** Lower addresses are left to the nodes, and to members that a user starts by hand. */
  private static final int FIRST = 100;

  private static final int COUNT = 150;

  private final String network;
  private final Map<String, String> byUid = new HashMap<>();
  private int next;

  /**
   * @param network the first three octets of the addresses, such as {@code 127.0.10}
   */
  PodAddresses(String network) {
    this.network = network;
  }

  /** Keeps the address that an earlier stand-in gave to the pod, if there is one. */
  void restore(Pod pod) {
    String address = pod.getStatus().getPodIP();
    if (address != null && address.startsWith(network + ".")) {
      byUid.put(pod.getMetadata().getUid(), address);
    }
  }

  String assign(Pod pod) {
    return byUid.computeIfAbsent(pod.getMetadata().getUid(), _ -> nextFree());
  }

  void release(Pod pod) {
    byUid.remove(pod.getMetadata().getUid());
  }

  private String nextFree() {
    for (int tried = 0; tried < COUNT; tried++) {
      String address = network + "." + (FIRST + next);
      next = (next + 1) % COUNT;
      if (!byUid.containsValue(address)) {
        return address;
      }
    }
    throw new IllegalStateException(
        "all %d pod addresses in %s are in use: delete some pods".formatted(COUNT, network));
  }
}
