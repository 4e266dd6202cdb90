package io.kserf.playground;

import static io.kserf.playground.Playground.awaitThat;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.stream.Stream;

/** Moves the agents to a port that another pod has, and then to free ports. */
final class PortChanges {
  private static final int TAKEN = 7946;

  private final Playground playground;

  PortChanges(Playground playground) {
    this.playground = playground;
  }

  /** The pod has no priority, like a speaker of MetalLB. This test opens the port in its place. */
  void moveToAPortOfAnotherPod() throws IOException {
    playground.shell(
        """
        kubectl apply -f - <<END
        apiVersion: v1
        kind: Pod
        metadata: {name: speaker, namespace: default}
        spec:
          nodeName: node-1
          hostNetwork: true
          automountServiceAccountToken: false
          containers: [{name: speaker, image: speaker, command: [sleep, infinity], ports: [{containerPort: %d}]}]
        END
        """
            .formatted(TAKEN));
    try (var _ = new ServerSocket(TAKEN, 1, InetAddress.ofLiteral(playground.address(1)))) {
      setPorts("{\"gossip\": %d}".formatted(TAKEN));

      awaitThat("the conflict is reported", () -> degraded("reason").equals("PortInUse"));
      assertThat(degraded("message")).contains("pod default/speaker on node node-1 uses port 7946");
      assertThat(playground.kubectl("get", "pod/speaker", "--namespace=default", "--output=yaml"))
          .doesNotContain("deletionTimestamp");
    }
  }

  void moveToFreePorts() {
    setPorts("{\"gossip\": 8946, \"rpc\": 8373, \"http\": 8746}");

    awaitThat(
        "all members are alive at the new port",
        () -> addressesOfAliveMembers().filter(address -> address.endsWith(":8946")).count() == 3);
    awaitThat("the update is over", () -> playground.status("update").isEmpty());
    awaitThat("the conflict is over", () -> degraded("status").equals("False"));
    assertThat(playground.shell("kubectl kserf -node node-3 members -status alive"))
        .contains(playground.address(1) + ":8946", playground.address(2) + ":8946");
    playground.kubectl("delete", "pod/speaker", "--namespace=default");
  }

  private void setPorts(String ports) {
    playground.kubectl(
        "patch",
        "serfcluster",
        "fleet",
        "--type=merge",
        "-p",
        "{\"spec\": {\"ports\": %s}}".formatted(ports));
  }

  private Stream<String> addressesOfAliveMembers() {
    var path = "jsonpath={.status.members[?(@.status=='Alive')].address}";
    return Stream.of(playground.kubectl("get", "serfcluster", "fleet", "-o", path).split(" "));
  }

  private String degraded(String field) {
    return playground.condition("Degraded", field);
  }
}
