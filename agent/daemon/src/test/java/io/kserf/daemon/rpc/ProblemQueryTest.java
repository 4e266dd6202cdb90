package io.kserf.daemon.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.rpc.RpcClient;
import io.kserf.rpc.RpcQuery;
import io.kserf.rpc.protocol.RpcQueryRecord;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

class ProblemQueryTest {
  @Test
  void anAgentWhoseScriptHasFailedRespondsToTheQueryForProblems() {
    try (var served = ServedAgent.start("a", "-event-handler=user=false");
        var client = RpcClient.connect(served.options())) {
      client.userEvent("deploy", new byte[0], false);
      await().until(() -> client.stats().containsKey("handler_failures"));
      var records = new CopyOnWriteArrayList<RpcQueryRecord>();

      client.query(RpcQuery.forProblems(), records::add);

      await().until(() -> !records.isEmpty());
      assertThat(records.getFirst()).isInstanceOf(RpcQueryRecord.Response.class);
    }
  }
}
