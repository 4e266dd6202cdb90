package io.kserf.operator.healing;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.kserf.binaries.LoggedProcess;
import io.kserf.operator.kube.ApiServer;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** An API server for one test class, with the real scheduler and the controllers of workloads. */
final class ControlPlaneFixture implements BeforeAllCallback, AfterAllCallback {
  ApiServer api;
  private LoggedProcess controllers;
  private LoggedProcess scheduler;

  @Override
  public void beforeAll(ExtensionContext context) {
    api = ApiServer.start();
    scheduler = api.startScheduler();
    controllers =
        api.startControllers(
            "deployment",
            "replicaset",
            "daemonset",
            "statefulset",
            "job",
            "disruption",
            "taint-eviction-controller",
            "endpointslice",
            "garbagecollector",
            "serviceaccount");
    keepControllersAwayFromAgents();
  }

  /** The fixture creates the pods of its fake agents, and the real DaemonSet must not take them. */
  private void keepControllersAwayFromAgents() {
    api.apply(
        """
        apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingAdmissionPolicy
        metadata: {name: fake-agents}
        spec:
          matchConstraints: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [pods]}]}
          validations: [{expression: "!object.metadata.?ownerReferences.orValue([]).exists(owner, owner.name.endsWith('-agent'))"}]
        ---
        apiVersion: admissionregistration.k8s.io/v1
        kind: ValidatingAdmissionPolicyBinding
        metadata: {name: fake-agents}
        spec: {policyName: fake-agents, validationActions: [Deny]}
        """);
    var owned =
        api.client()
            .resource(
                """
                apiVersion: v1
                kind: Pod
                metadata: {name: a, namespace: default, ownerReferences: [{apiVersion: apps/v1, kind: DaemonSet, name: a-agent, uid: a}]}
                spec: {containers: [{name: a, image: a}]}
                """);
    await()
        .untilAsserted(
            () -> assertThatThrownBy(owned.dryRun()::create).hasMessageContaining("fake-agents"));
  }

  @Override
  public void afterAll(ExtensionContext context) {
    if (api != null) {
      scheduler.close();
      controllers.close();
      api.close();
    }
  }
}
