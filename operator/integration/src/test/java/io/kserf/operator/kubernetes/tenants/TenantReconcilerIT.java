package io.kserf.operator.kubernetes.tenants;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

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
import io.kserf.operator.fixtures.ClusterFixture;
import io.kserf.operator.kube.ApiServer;
import io.kserf.operator.kube.SharedApiServer;
import io.kserf.operator.kubernetes.OperatorSettings;
import io.kserf.operator.kubernetes.watches.Fields;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.UUID;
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
class TenantControllerIT {
  private static final Duration SOON = Patience.DEADLINE;

  private ClusterFixture shop;
  private ClusterFixture bank;
  private Controller controller;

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
    controller =
        new Controller(
            new TenantController.Environment(
                api.client(), settings, Leadership.SOLE, Metrics.NOOP, Clock.systemUTC()));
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
      controller.start();
    }
    List.of("a", "b", "c", "d").forEach(name -> create(shop, name, "{}"));
    create(bank, "a", "{}");
    if (existAtTheStart) {
      controller.start();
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
  void anObjectThatIsTooLargeIsReportedAndIsAdmittedAfterItsCorrection() {
    controller.start();
    var expression =
        "{key: k, operator: In, values: %s}".formatted(Collections.nCopies(64, "v".repeat(63)));
    create(shop, "a", "{matchExpressions: %s}".formatted(Collections.nCopies(8, expression)));

    assertThat(ClusterFixture.message(awaitReason(shop, "a", "LimitExceeded")))
        .contains("spec.podSelector");
    assertThat(held()).isEmpty();

    create(shop, "a", "{matchLabels: {app: web}}");
    awaitReason(shop, "a", "Admitted");
  }

  @Test
  void finishedObjectsLeaveTheCache() {
    controller.start();
    var names = List.of("once-1", "once-2", "once-3", "once-4", "once-5");
    names.forEach(name -> create(shop, name, "{}"));

    names.forEach(name -> awaitReason(shop, name, "Admitted"));
    await().atMost(SOON).until(() -> held().isEmpty());
  }

  private List<String> held() {
    return controller.list(shop.namespace).stream().map(ResourceNames::nameOf).sorted().toList();
  }

  private static void create(ClusterFixture namespace, String name, String selector) {
    namespace.create(
        "SerfHandler", name, "events: [{type: User}], http: {port: 80}, podSelector: " + selector);
  }

  private static SerfHandlerStatus awaitReason(
      ClusterFixture namespace, String name, String reason) {
    return namespace.awaitHandler(name, status -> ClusterFixture.reason(status).equals(reason));
  }

  /** An object whose name starts with {@code once} is finished after one reconciliation. */
  private static final class Controller extends TenantController<SerfHandler, SerfHandlerStatus> {
    private static final Problem ADMITTED = Problem.temporary("Admitted", "");

    Controller(Environment environment) {
      super(SerfHandler.class, 2, Fields.of("spec", "status"), environment);
    }

    @Override
    protected Duration reconcile(SerfHandler handler) {
      writeStatus(handler, statusOverLimit(handler, ADMITTED));
      return SOON;
    }

    @Override
    protected Instant dueAt(SerfHandler handler) {
      return ResourceNames.nameOf(handler).startsWith("once")
              && ClusterFixture.reason(handler.getStatus()).equals("Admitted")
          ? Instant.MAX
          : Instant.EPOCH;
    }

    @Override
    protected SerfHandlerStatus statusOverLimit(SerfHandler handler, Problem problem) {
      return new SerfHandlerStatus(
          1L, null, null, new Conditions(List.of(), 1L, Instant.EPOCH).setNotReady(problem).list());
    }
  }
}
