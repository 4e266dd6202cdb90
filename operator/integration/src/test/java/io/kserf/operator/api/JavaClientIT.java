package io.kserf.operator.api;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.kserf.api.v1alpha1.common.ClusterRef;
import io.kserf.api.v1alpha1.common.MemberSelectorBuilder;
import io.kserf.api.v1alpha1.messages.MessagePhase;
import io.kserf.api.v1alpha1.messages.SerfQuery;
import io.kserf.api.v1alpha1.messages.SerfQuerySpecBuilder;
import io.kserf.api.v1alpha1.messages.SerfQueryStatus.Response;
import io.kserf.operator.agents.FakeAgent;
import io.kserf.operator.fixtures.OperatorFixture;
import io.kserf.rpc.protocol.RpcQueryRecord;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * A Java program that uses the custom resources; docs/reference/custom-resources.md shows its
 * middle part.
 */
@Tag("full")
class JavaClientIT {
  @RegisterExtension final OperatorFixture operatorFixture = new OperatorFixture();

  @Test
  void aJavaProgramSendsAQueryAndReadsTheResponses() {
    var fixture = operatorFixture.clusterFixture();
    var agent = fixture.clusterOfOne();
    agent.sees(FakeAgent.member("web1", "alive", Map.of("role", "web")));
    agent.answers(
        new RpcQueryRecord.Ack("web1"),
        new RpcQueryRecord.Response("web1", "0.42".getBytes(UTF_8)));

    assertThat(load(fixture.client, fixture.namespace))
        .containsExactly(new Response("web1", null, "0.42", null, null));
  }

  // tag::example
  static List<Response> load(KubernetesClient client, String namespace) {
    var query = new SerfQuery();
    query.setMetadata(new ObjectMetaBuilder().withGenerateName("load-").build());
    query.setSpec(
        SerfQuerySpecBuilder.builder()
            .clusterRef(ClusterRef.named("fleet"))
            .name("load")
            .memberSelector(MemberSelectorBuilder.builder().tags(Map.of("role", "web")).build())
            .timeout("5s")
            .ttlAfterFinished("1h")
            .build());
    var queries = client.resources(SerfQuery.class).inNamespace(namespace);
    var asked = queries.resource(query).create();
    return queries
        .withName(asked.getMetadata().getName())
        .waitUntilCondition(
            now -> now.getStatus() != null && now.getStatus().phase() == MessagePhase.DELIVERED,
            30,
            TimeUnit.SECONDS)
        .getStatus()
        .responses();
  }

  // end::example
}
