package io.kserf.operator.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.kserf.operator.kube.ApiServer;
import io.kserf.operator.kube.SharedApiServer;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An admission policy refuses writes that would give the operator's account more permissions. */
@ExtendWith(SharedApiServer.class)
@Tag("full")
class OperatorWritesIT {
  private static final String SECRET =
      """
      apiVersion: v1
      kind: Secret
      metadata: {name: x, namespace: default, annotations: {kubernetes.io/service-account.name: default}}
      type: %s
      """;

  private static final String DAEMON_SET =
      """
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: x, namespace: default}
      spec:
        selector: {matchLabels: {app: x}}
        template:
          metadata: {labels: {app: x}}
          spec:
            hostNetwork: true
            automountServiceAccountToken: false
            volumes: [{name: v, emptyDir: {}}]
            containers: [{name: x, image: x, securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}}]
      """;

  private static KubernetesClient operator;

  @BeforeAll
  static void awaitThePolicy(ApiServer api) {
    operator = api.newOperatorClient();
    await()
        .untilAsserted(
            () ->
                assertThatThrownBy(
                        () -> create(SECRET.formatted("kubernetes.io/service-account-token")))
                    .hasMessageContaining("may not create tokens of ServiceAccounts"));
  }

  @AfterAll
  static void close() {
    operator.close();
  }

  @Test
  void objectsLikeItsOwnCanBeCreated() {
    create(SECRET.formatted("Opaque"));
    create(DAEMON_SET);
  }

  @Test
  void objectsOfOthersCannotBeChanged() {
    var service = operator.services().inNamespace("default").withName("kubernetes");

    assertThatThrownBy(
            () ->
                service.edit(
                    it ->
                        new ServiceBuilder(it)
                            .editMetadata()
                            .addToLabels("app.kubernetes.io/managed-by", "kserf-operator")
                            .endMetadata()
                            .build()))
        .hasMessageContaining("may change only its own objects");
  }

  @Test
  void onlyTheReadinessOfOthersEndpointsCanBeChanged(ApiServer api) {
    api.apply(
        """
        apiVersion: discovery.k8s.io/v1
        kind: EndpointSlice
        metadata: {name: of-others, namespace: default, labels: {kubernetes.io/service-name: a}}
        addressType: IPv4
        ports: [{port: 80}]
        endpoints: [{addresses: [10.1.0.1], conditions: {ready: true}}]
        """);

    replaceInSlice("/endpoints/0/conditions/ready", "false");
    Map.of(
            "/endpoints/0/addresses/0", "\"10.1.0.2\"",
            "/ports/0/port", "81",
            "/metadata/labels/kubernetes.io~1service-name", "\"b\"")
        .forEach(
            (path, value) ->
                assertThatThrownBy(() -> replaceInSlice(path, value))
                    .hasMessageContaining("may change only its own objects"));
  }

  @Test
  void onlyTheOperatorsOwnMetadataOfAPodCanBeChanged(ApiServer api) {
    api.apply(
        """
    apiVersion: v1
    kind: ServiceAccount
    metadata: {name: annotated, namespace: default}
    ---
    apiVersion: v1
    kind: Pod
    metadata: {name: annotated, namespace: default, annotations: {team: a}}
    spec: {serviceAccountName: annotated, containers: [{name: web, image: web}]}
    """);
    var pod = operator.pods().inNamespace("default").withName("annotated");
    Consumer<String> patch =
        json -> pod.patch(PatchContext.of(PatchType.STRATEGIC_MERGE), json.replace('\'', '"'));

    patch.accept("{'metadata': {'annotations': {'kserf.io/refresh-time': 'now'}}}");
    patch.accept("{'metadata': {'annotations': {'reload.kserf.io/web': 'told'}}}");

    BiConsumer<String, String> refuses =
        (json, rule) ->
            assertThatThrownBy(() -> patch.accept(json))
                .hasMessageContaining("may change only " + rule);
    refuses.accept("{'metadata': {'annotations': {'team': 'b'}}}", "its own annotations");
    refuses.accept("{'metadata': {'annotations': {'team': null}}}", "its own annotations");
    refuses.accept("{'metadata': {'annotations': {'new': ''}}}", "its own annotations");
    refuses.accept("{'metadata': {'labels': {'app': 'b'}}}", "the label pod-template-hash");
    refuses.accept(
        "{'metadata': {'labels': {'pod-template-hash': 'b'}}}", "the label pod-template-hash");
    refuses.accept(
        "{'metadata': {'annotations': {'kserf.io/pod-template-hash': 'b'}}}",
        "the label pod-template-hash");
    refuses.accept(
        "{'metadata': {'ownerReferences': [{'apiVersion': 'apps/v1', 'kind': 'ReplicaSet', 'name': 'b', 'uid': 'b'}]}}",
        "whether a ReplicaSet");
    refuses.accept("{'metadata': {'finalizers': ['example.com/a']}}", "its own annotations");
    refuses.accept(
        "{'spec': {'containers': [{'name': 'web', 'image': 'other'}]}}", "its own annotations");
  }

  @Test
  void aPodTemplateOrAReloaderNeedsThePermissionToCreatePods(ApiServer api) {
    var cluster =
        """
    apiVersion: kserf.io/v1alpha1
    kind: SerfCluster
    metadata: {name: templated, namespace: default}
    spec: {%s}
    """;
    var template = "agent: {podTemplate: {volumes: [{mountPath: /a, secretName: a}]}}";
    var reloader = "reloader: {enabled: true}";
    Consumer<String> grant =
        resource -> {
          api.kubectl(
              "-n",
              "default",
              "create",
              "role",
              resource,
              "--verb=create",
              "--resource=" + resource);
          api.kubectl(
              "-n",
              "default",
              "create",
              "rolebinding",
              resource,
              "--role=" + resource,
              "--user=author");
        };
    try (var author = api.newClientOf("author")) {
      Function<String, Object> create =
          spec -> author.resource(cluster.formatted(spec)).dryRun().create();
      grant.accept("serfclusters");
      await()
          .untilAsserted(
              () ->
                  assertThatThrownBy(() -> create.apply(template))
                      .hasMessageContaining("who may create pods"));
      assertThatThrownBy(() -> create.apply(reloader)).hasMessageContaining("who may create pods");
      assertThat(create.apply("")).isNotNull();

      grant.accept("pods");
      await().ignoreExceptions().until(() -> create.apply(template) != null);
      assertThat(create.apply(reloader)).isNotNull();
    }
  }

  private static void replaceInSlice(String path, String value) {
    operator
        .discovery()
        .v1()
        .endpointSlices()
        .inNamespace("default")
        .withName("of-others")
        .patch(
            PatchContext.of(PatchType.JSON),
            "[{\"op\": \"replace\", \"path\": \"%s\", \"value\": %s}]".formatted(path, value));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          automountServiceAccountToken: false | automountServiceAccountToken: true
          emptyDir: {}                        | hostPath: {path: /}
          emptyDir: {}                        | projected: {sources: [{serviceAccountToken: {path: token}}]}
          hostNetwork: true                   | hostIPC: true
          allowPrivilegeEscalation: false     | allowPrivilegeEscalation: true
          drop: [ALL]                         | 'drop: [ALL], add: [SYS_ADMIN]'
          drop: [ALL]                         | 'drop: [ALL], add: [NET_ADMIN, NET_RAW, SYS_ADMIN]'
          """)
  void podsWithPrivilegesCannotBeRun(String harmless, String dangerous) {
    assertThat(DAEMON_SET).contains(harmless);

    assertThatThrownBy(() -> create(DAEMON_SET.replace(harmless, dangerous)))
        .hasMessageContaining("kserf-operator-writes");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          /kubelet/pods     | /kubelet/pki
          DirectoryOrCreate | Socket
          readOnly: true    | readOnly: false
          readOnly: true    | readOnly: true, subPath: a
          [KILL]            | [KILL, SYS_PTRACE]
          """)
  void onlyThePrivilegesOfTheReloaderAreAllowed(String allowed, String refused) {
    var reloader =
        DAEMON_SET
            .replace("hostNetwork", "hostPID")
            .replace("emptyDir: {}", "hostPath: {path: /kubelet/pods, type: DirectoryOrCreate}")
            .replace(
                "image: x", "image: x, volumeMounts: [{name: v, mountPath: /v, readOnly: true}]")
            .replace("[ALL]", "[ALL], add: [KILL]");
    create(reloader);

    assertThatThrownBy(() -> create(reloader.replace(allowed, refused)))
        .hasMessageContaining("kserf-operator-writes");
  }

  private static void create(String manifest) {
    operator.resource(manifest).dryRun().create();
  }
}
