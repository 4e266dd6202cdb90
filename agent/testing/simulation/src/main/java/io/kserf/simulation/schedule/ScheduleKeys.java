package io.kserf.simulation.schedule;

import io.kserf.serf.KeyResult;
import io.kserf.simulation.VirtualHost;
import io.kserf.simulation.cluster.SerfProcess;
import io.kserf.simulation.cluster.VirtualCluster;
import io.kserf.swim.runtime.CompletionHandler;
import java.util.Arrays;
import java.util.Base64;

/** The keys of encrypted clusters, by number. */
final class ScheduleKeys {
  private static final int BYTES = 32;

  private ScheduleKeys() {}

  /** Key 0 is the cluster's first one. */
  static byte[] key(int number) {
    var key = new byte[BYTES];
    Arrays.fill(key, (byte) (number + 1));
    return key;
  }

  /** Changes the keys of all members, as {@code kserf keys} does; the result is in the trace. */
  static void change(
      VirtualCluster cluster, VirtualHost<SerfProcess> host, String change, String number) {
    String key = Base64.getEncoder().encodeToString(key(Integer.parseInt(number)));
    var serf = host.process().serf();
    CompletionHandler<KeyResult> done = cluster.traced(host, change + " key");
    switch (change) {
      case "install" -> serf.installKey(key, done);
      case "use" -> serf.useKey(key, done);
      case "remove" -> serf.removeKey(key, done);
      default -> throw new IllegalArgumentException("unknown key operation '" + change + "'");
    }
  }
}
