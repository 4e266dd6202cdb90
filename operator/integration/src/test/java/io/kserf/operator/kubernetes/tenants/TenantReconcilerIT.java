package io.kserf.operator.kubernetes.tenants;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.javaoperatorsdk.operator.api.config.informer.FieldSelector;
import io.javaoperatorsdk.operator.api.monitoring.Metrics;
import io.kserf.api.v1alpha1.handler.SerfHandler;
import io.kserf.api.v1alpha1.handler.SerfHandlerStatus;
import io.kserf.binaries.Patience;
import io.kserf.healing.actions.steps.Environment;
import io.kserf.operator.common.agents.AgentTimeouts;
import io.kserf.operator.common.leadership.Leadership;
import io.kserf.operator.common.resources.Conditions;
import io.kserf.operator.common.resources.Problem;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.common.resources.TenantLimits;
import io.kserf.operator.fixtures.ClusterFixture;
import io.kserf.operator.kube.ApiServer;
import io.kserf.operator.kube.SharedApiServer;
import io.kserf.operator.kubernetes.OperatorSettings;
import io.kserf.operator.kubernetes.watches.SerfClusterLookup;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A controller with a limit of two SerfHandlers, at a real API server. */
@ExtendWith(SharedApiServer.class)
@Tag("full")
class TenantReconcilerIT {
  private static final Duration SOON = Patience.DEADLINE;

  private ClusterFixture shop;
  private ClusterFixture bank;
  private Admitting reconciler;
  private TenantControllers controller;

  @BeforeEach
  void createNamespaces(ApiServer api) {
    shop = new ClusterFixture(api, "shop-" + UUID.randomUUID());
    bank = new ClusterFixture(api, "bank-" + UUID.randomUUID());
    var settings =
        new OperatorSettings(
            "",
            "1.2.3",
            "",
            SOON,
            SOON,
            SOON,
            Set.of(shop.namespace, bank.namespace),
            AgentTimeouts.DEFAULT);
    var client = api.client();
    var environment =
        new TenantReconciler.Environment(
            client,
            new SerfClusterLookup(_ -> Optional.empty(), client),
            settings,
            Leadership.SOLE,
            Clock.systemUTC());
    reconciler = new Admitting(environment);
    controller = new TenantControllers(List.of(reconciler), environment, Metrics.NOOP);
  }

  @AfterEach
  void stop() {
    controller.stop();
    shop.close();
    bank.close();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void objectsOverTheLimitAreReportedAndTheOldestGetsTheNextPlace(boolean existAtTheStart) {
    if (!existAtTheStart) {
      start();
    }
    List.of("a", "b", "c", "d").forEach(name -> create(shop, name, "{}"));
    create(bank, "a", "{}");
    if (existAtTheStart) {
      start();
    }
    awaitReason(shop, "c", "LimitExceeded");
    awaitReason(shop, "d", "LimitExceeded");
    awaitReason(bank, "a", "Admitted");
    assertThat(held()).containsExactly("a", "b");

    shop.client.resources(SerfHandler.class).inNamespace(shop.namespace).withName("a").delete();

    awaitReason(shop, "c", "Admitted");
    assertThat(held()).containsExactly("b", "c");
  }

  @Test
  void anObjectThatIsTooLargeIsReported() {
    create(shop, "a", "{}");
    shop.api.kubectl(
        "annotate",
        "serfhandler/a",
        "-n",
        shop.namespace,
        "selected=" + "x".repeat(TenantLimits.FIELD_SIZE));
    start();

    assertThat(ClusterFixture.message(awaitReason(shop, "a", "LimitExceeded")))
        .contains("metadata.annotations");
    assertThat(held()).isEmpty();
  }

  @Test
  void anObjectThatIsCreatedWhileItsNamesakeIsBeingForgottenIsReconciled() {
    start();
    create(shop, "a", "{}");
    awaitReason(shop, "a", "Admitted");

    reconciler.forgetting.lock();
    try {
      shop.client.resources(SerfHandler.class).inNamespace(shop.namespace).withName("a").delete();
      await().atMost(SOON).until(reconciler.forgetting::hasQueuedThreads);
      create(shop, "a", "{}");
      create(shop, "b", "{}");
      awaitReason(shop, "b", "Admitted");
    } finally {
      reconciler.forgetting.unlock();
    }

    awaitReason(shop, "a", "Admitted");
  }

  @Test
  void metadataThatIsNotReadIsNotStored() {
    create(shop, "a", "{}");
    shop.api.kubectl("annotate", "serfhandler/a", "-n", shop.namespace, "note=text");
    start();

    awaitReason(shop, "a", "Admitted");
    var metadata = reconciler.list().getFirst().getMetadata();
    assertThat(metadata.getAnnotations()).isEmpty();
    assertThat(metadata.getManagedFields()).isEmpty();
  }

  @Test
  void anObjectWhoseNextReconciliationIsOverdueIsReconciledAgain() {
    reconciler.delay = Duration.ofSeconds(-1);
    create(shop, "a", "{}");
    start();

    await().atMost(SOON).until(() -> reconciler.passes.get() > 10);
  }

  private void start() {
    controller.start();
    controller.lead();
  }

  private List<String> held() {
    return reconciler.list(shop.namespace).stream().map(ResourceNames::nameOf).sorted().toList();
  }

  private static void create(ClusterFixture namespace, String name, String selector) {
    namespace.create(
        "SerfHandler", name, "events: [{type: User}], http: {port: 80}, podSelector: " + selector);
  }

  private static SerfHandlerStatus awaitReason(
      ClusterFixture namespace, String name, String reason) {
    return namespace.awaitHandler(name, status -> ClusterFixture.reason(status).equals(reason));
  }

  private static final class Admitting extends TenantReconciler<SerfHandler, SerfHandlerStatus> {
    private static final Problem ADMITTED = Problem.temporary("Admitted", "");

    final ReentrantLock forgetting = new ReentrantLock();
    final AtomicInteger passes = new AtomicInteger();
    volatile Duration delay = SOON;

    Admitting(Environment environment) {
      super(
          new Kind<>(
              SerfHandler.class, SerfHandler::new, 2, List.of("selected"), new FieldSelector()),
          environment);
    }

    @Override
    protected Duration advance(SerfHandler handler) {
      writeStatus(handler, statusOverLimit(handler, ADMITTED));
      passes.incrementAndGet();
      return delay;
    }

    @Override
    protected void forget(SerfHandler handler) {
      forgetting.lock();
      forgetting.unlock();
    }

    @Override
    protected SerfHandlerStatus statusOverLimit(SerfHandler handler, Problem problem) {
      return new SerfHandlerStatus(
          1L, null, null, new Conditions(List.of(), 1L, Instant.EPOCH).setNotReady(problem).list());
    }
  }
}
