package io.kserf.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.operator.kube.ApiServer;
import io.kserf.operator.kube.ConnectionCutter;
import io.kserf.operator.kube.SharedApiServer;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;

/**
 * Creates a {@link ClusterFixture} for each test, with the {@link SharedOperator}. With {@link
 * OwnOperator} it uses another API server, and an operator that watches only the test's namespace.
 * Tests run in parallel either way.
 */
final class OperatorFixture implements BeforeEachCallback, AfterEachCallback {
  private final String name;
  private @Nullable ApiServer api;
  private @Nullable ClusterFixture fixture;
  private @Nullable RunningOperator operator;
  private ConnectionCutter cutter = ConnectionCutter.manual();

  OperatorFixture() {
    this("t");
  }

  /**
   * @param name prefix of the namespace; it must differ if a test has several fixtures
   */
  OperatorFixture(String name) {
    this.name = name;
  }

  ClusterFixture clusterFixture() {
    return fixture;
  }

  /** Starts an operator that also watches another namespace. */
  void startOperator(String otherNamespace) {
    cutter = ConnectionCutter.manual();
    operator =
        RunningOperator.ofNamespaces(
            () -> api.newOperatorClient(cutter), fixture.namespace, otherNamespace);
  }

  void startOperator() {
    cutter = ConnectionCutter.manual();
    operator = RunningOperator.start(() -> api.newOperatorClient(cutter), fixture.namespace);
  }

  /** Starts an operator that rolls back a key rotation after this time without progress. */
  void startOperator(Duration keyPatience) {
    cutter = ConnectionCutter.manual();
    operator =
        RunningOperator.start(() -> api.newOperatorClient(cutter), fixture.namespace, keyPatience);
  }

  /** Like SIGKILL: the operator writes nothing more. */
  void killOperator() {
    cutter.cut();
    stopOperator();
  }

  void stopOperator() {
    assertThat(operator).as("the test, or its class, has to be an @OwnOperator").isNotNull();
    operator.close();
  }

  @Override
  public void beforeEach(ExtensionContext context) {
    boolean own =
        AnnotationSupport.isAnnotated(context.getRequiredTestMethod(), OwnOperator.class)
            || AnnotationSupport.isAnnotated(context.getRequiredTestClass(), OwnOperator.class);
    api = own ? SharedApiServer.of(context) : SharedOperator.of(context).api();
    fixture =
        new ClusterFixture(
            api, name + Integer.toUnsignedString(context.getUniqueId().hashCode(), 36));
    if (own) {
      startOperator();
    }
  }

  @Override
  public void afterEach(ExtensionContext context) {
    if (fixture != null) {
      fixture.close();
    }
    if (operator != null) {
      stopOperator();
    }
  }
}
