package io.kserf.interop;

import static io.kserf.interop.MixedCluster.SOON;
import static io.kserf.interop.MixedCluster.awaitAllAlive;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The operator's query for agents with problems, in a cluster with HashiCorp's members. */
@Tag("full")
class ProblemQueryIT {
  @RegisterExtension final MixedCluster cluster = new MixedCluster();

  @Test
  void theirMembersNeitherRespondNorComplain() {
    AgentPeer ours = cluster.agent("ours", Binary.KSERF, Binary.KSERF);
    AgentPeer theirs =
        cluster.agent("theirs", Binary.SERF, Binary.KSERF, "-event-handler=query=echo handled");
    theirs.join(ours);
    awaitAllAlive(List.of(ours, theirs));

    String output =
        await("their acknowledgement")
            .atMost(SOON)
            .until(
                () -> ours.run("query", "-timeout=2s", "_serf_ping", "kserf-problems"),
                text -> text.contains("Ack from 'theirs'"));

    assertThat(output).contains("Total Responses: 0");
    assertThat(theirs.log()).noneMatch(line -> line.contains("Unhandled"));
  }
}
