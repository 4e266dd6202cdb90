package io.kserf.operator.healing.fence;

import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.kserf.api.v1alpha1.healing.SerfFence;
import io.kserf.binaries.Patience;
import io.kserf.operator.kube.ApiServer;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Has its own API server, because any write of another operator would hide the lost event. */
@Tag("full")
class RecreatedFencesIT {
  private final RecreatedFences recreated = new RecreatedFences();
  private final Set<String> reconciledNodes = ConcurrentHashMap.newKeySet();

  @Test
  void aFenceThatIsCreatedDuringTheDeletionOfItsNamesakeIsReconciled() {
    try (var api = ApiServer.start()) {
      var operator =
          new Operator(
              it -> it.withKubernetesClient(api.newClient()).withMetrics(recreated.callback()));
      operator.register(new RecreatingReconciler());
      operator.start();
      try {
        var first = create("fence", "first", api.client());
        awaitReconciliation("first");
        api.client().resource(first).delete();
        awaitReconciliation("second");
      } finally {
        operator.stop();
      }
    }
  }

  private static SerfFence create(String name, String node, KubernetesClient client) {
    var manifest =
        """
        apiVersion: kserf.io/v1alpha1
        kind: SerfFence
        metadata: {name: %s}
        spec:
          node: {name: %s, uid: a}
          policy: {name: p, uid: p}
          healing: {name: h, uid: h}
          clusterRef: {name: f, namespace: ns}
          evidence: silent
          startTime: '2026-01-01T00:00:00Z'
          after: 30s
          timeout: 1m
          fence: {}
        """
            .formatted(name, node);
    return client
        .resource(client.getKubernetesSerialization().unmarshal(manifest, SerfFence.class))
        .create();
  }

  private void awaitReconciliation(String node) {
    await(node).atMost(Patience.DEADLINE).until(() -> reconciledNodes.contains(node));
  }

  @ControllerConfiguration(name = SerfFenceReconciler.NAME, triggerReconcilerOnAllEvents = true)
  private final class RecreatingReconciler implements Reconciler<SerfFence> {
    @Override
    public UpdateControl<SerfFence> reconcile(SerfFence fence, Context<SerfFence> context) {
      if (context.isPrimaryResourceDeleted()) {
        create("fence", "second", context.getClient());
        // Events arrive in order, so the SDK has that of the second fence after this wait.
        create("later", "later", context.getClient());
        awaitReconciliation("later");
      }
      reconciledNodes.add(fence.getSpec().node().name());
      return UpdateControl.noUpdate();
    }

    @Override
    public List<EventSource<?, SerfFence>> prepareEventSources(
        EventSourceContext<SerfFence> context) {
      return List.of(recreated.eventSource(context.getPrimaryCache()));
    }
  }
}
