package io.kserf.operator.handler.reload;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.kserf.api.v1alpha1.handler.Reload;
import io.kserf.operator.common.resources.Problem;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PodMountsTest {
  private static PodMounts mounts(String container, String volume) {
    var pod =
        "{metadata: {}, spec: {containers: [{name: web, %s}], volumes: [{name: config, %s}]}}"
            .formatted(container, volume);
    return PodMounts.of(
        new KubernetesSerialization().unmarshal("---\n" + pod, Pod.class),
        new Reload(List.of("web"), List.of(), null, null, "0s"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      volumeMounts: [{name: config, subPath: file}]           | SubPathMount
      envFrom: [{configMapRef: {name: web}}]                  | EnvironmentVariable
      env: [{valueFrom: {configMapKeyRef: {name: web}}}]      | EnvironmentVariable
      envFrom: [{secretRef: {name: web}}]                     | NotMounted
      """)
  void aConfigMapThatNoKubeletRefreshesIsExplained(String container, String reason) {
    var mounts = mounts(container, "configMap: {name: web}");

    assertThat(mounts.volumes()).isEmpty();
    assertThat(mounts.problem().map(Problem::reason)).contains(reason);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      secret: {name: other}                | false | true
      serviceAccountToken: {path: token}   | true  | false
      downwardAPI: {items: [{path: pod}]}  | true  | false
      clusterTrustBundle: {path: ca}       | true  | false
      podCertificate: {keyPath: key}       | true  | false
      """)
  void aProjectedVolumeIsMixedOnlyIfAFileChangesByItself(
      String source, boolean isMixed, boolean usesSecrets) {
    var mounts =
        mounts(
            "volumeMounts: [{name: config}]",
            "projected: {sources: [{configMap: {name: web}}, {%s}]}".formatted(source));

    assertThat(mounts.mixedSources()).hasSize(isMixed ? 1 : 0);
    assertThat(mounts.usesSecrets()).isEqualTo(usesSecrets);
  }
}
