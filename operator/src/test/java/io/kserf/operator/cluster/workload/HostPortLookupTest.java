package io.kserf.operator.cluster.workload;

import static io.kserf.operator.agents.membership.Views.alive;
import static io.kserf.operator.cluster.members.SampleMembers.NOON;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kserf.operator.cluster.plan.Observed;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HostPortLookupTest {
  private static final String IN_USE = "listen tcp 10.0.0.1:9747: bind: address already in use";

  private final HostPortLookup lookup = new HostPortLookup();
  private final List<String> listedNodes = new ArrayList<>();
  private final Function<String, List<Pod>> noPods =
      node -> {
        listedNodes.add(node);
        return List.of();
      };

  @Test
  void noPodsAreListedWhileAllAgentsWork() {
    lookup.conflicts(suspects(Observed.nodes("a").sees("a", alive("a"))), noPods, NOON);

    assertThat(listedNodes).isEmpty();
  }

  @Test
  void onlyAFewOfManyNodesAreListedAndFirstThoseWhoseAgentCannotBind() {
    var names = IntStream.range(0, 5_000).mapToObj(i -> "n" + i).toArray(String[]::new);
    var suspects = suspects(Observed.nodes(names).stopped("n4000", IN_USE));

    lookup.conflicts(suspects, noPods, NOON);
    lookup.conflicts(suspects, noPods, NOON.plusSeconds(2));

    assertThat(listedNodes).containsExactly("n4000", "n0", "n1");
  }

  @Test
  void anOperatorThatMayNotListPodsSaysHowToFindThePod() {
    var conflicts =
        lookup.conflicts(
            suspects(Observed.nodes("a", "b").stopped("a", IN_USE)),
            _ -> {
              throw new KubernetesClientException("forbidden", 403, null);
            },
            NOON);

    assertThat(conflicts).containsOnlyKeys("a");
    assertThat(conflicts.firstEntry().getValue().message())
        .contains(":9747", "may not list the pods of all namespaces", "spec.nodeName=a");
  }

  private static List<AgentPod> suspects(Observed observed) {
    return observed.now().agents().brokenPods();
  }
}
