package io.kserf.operator.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.api.v1alpha1.messages.MessagePhase;
import io.kserf.operator.agents.FakeAgent;
import io.kserf.operator.fixtures.ClusterFixture;
import io.kserf.operator.fixtures.OperatorFixture;
import io.kserf.rpc.protocol.RpcQueryRecord;
import io.kserf.rpc.protocol.RpcRequest;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** What users do with kubectl while the operator runs. */
@Tag("full")
class KubectlIT {
  @RegisterExtension final OperatorFixture operatorFixture = new OperatorFixture();

  private ClusterFixture fixture;

  @BeforeEach
  void enter() {
    fixture = operatorFixture.clusterFixture();
  }

  @Test
  void selectsByFields() {
    fixture.clusterOfOne();
    fixture.event("sent", "");
    fixture.create(
        "SerfEvent", "waiting", "name: other, payloadFrom: {configMapKeyRef: {name: m, key: k}}");
    fixture.create("SerfService", "web", "ports: [{name: http, port: 80}]");
    fixture.awaitEvent("sent", now -> now.phase() == MessagePhase.BROADCAST);
    fixture.awaitEvent("waiting", now -> now.phase() == MessagePhase.PENDING);

    assertThat(names("sev", "status.phase=Broadcast")).isEqualTo("serfevent.kserf.io/sent");
    assertThat(names("sev", "status.phase!=Broadcast,spec.name=other"))
        .isEqualTo("serfevent.kserf.io/waiting");
    assertThat(names("ssvc", "spec.clusterRef.name=fleet")).isEqualTo("serfservice.kserf.io/web");
    assertThat(names("ssvc", "spec.clusterRef.name=other")).isEmpty();
    assertThat(names("sq", "status.phase=Delivered")).isEmpty();
  }

  @Test
  void aCopyOfAQueryIsSentAgain() {
    var agent = fixture.clusterOfOne();
    agent.sees(FakeAgent.member("web1", "alive", Map.of("role", "web")));
    agent.answers(
        new RpcQueryRecord.Ack("web1"),
        new RpcQueryRecord.Response("web1", "one\ntwo".getBytes(UTF_8)));
    fixture.query("asked", ", memberSelector: {tags: {role: web}}, timeout: 5s");
    fixture.awaitQuery("asked", now -> now.phase() == MessagePhase.DELIVERED);
    var asked = kubectl("get", "sq", "asked", "-o", "yaml");

    fixture.api.apply(
        asked
            .replace("name: asked", "name: again")
            .replaceAll("(?m)^ *(uid|resourceVersion): .*\n", ""));

    var again = fixture.awaitQuery("again", now -> now.phase() == MessagePhase.DELIVERED);
    assertThat(again.attempts()).isEqualTo(1);
    assertThat(again.responses()).hasSize(1);
    assertThat(agent.requests(RpcRequest.Query.class)).hasSize(2);
  }

  @Test
  void responsesThatAreTextAreShownAsText() {
    var agent = fixture.clusterOfOne();
    agent.sees(FakeAgent.alive("web1"), FakeAgent.alive("web2"));
    agent.answers(
        new RpcQueryRecord.Ack("web1"),
        new RpcQueryRecord.Ack("web2"),
        new RpcQueryRecord.Response("web1", "load 0.42\nusers 3\n".getBytes(UTF_8)),
        new RpcQueryRecord.Response("web2", new byte[] {(byte) 0xff, 0}));
    fixture.query("asked", "");
    fixture.awaitQuery("asked", now -> now.phase() == MessagePhase.DELIVERED);

    assertThat(kubectl("get", "sq", "asked", "-o", "yaml"))
        .contains("from: web1", "load 0.42\n", "users 3\n")
        .contains("payloadBase64: /wA=");
  }

  private String names(String kind, String selector) {
    return kubectl("get", kind, "--field-selector", selector, "-o", "name").strip();
  }

  private String kubectl(String... args) {
    var all = new String[args.length + 2];
    all[0] = "-n";
    all[1] = fixture.namespace;
    System.arraycopy(args, 0, all, 2, args.length);
    return fixture.api.kubectl(all);
  }
}
