package io.kserf.operator.healing.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import org.junit.jupiter.api.Test;

class CanariesTest {
  @Test
  void podsThatServeHttpAreProbedFirstAndAtThatPort() {
    var pods =
        List.of(
            pod("10.0.0.1", "{}"),
            pod("10.0.0.2", "{readinessProbe: {tcpSocket: {port: 3306}}}"),
            pod("10.0.0.3", "{readinessProbe: {httpGet: {port: 8080}}}"),
            pod(
                "fd00::4",
                "{readinessProbe: {httpGet: {port: web}}, ports: [{name: web, containerPort: 80, protocol: TCP}]}"));

    assertThat(Canaries.probeAddressesOf(pods))
        .containsExactly("10.0.0.3:8080", "[fd00::4]:80", "10.0.0.1:9", "10.0.0.2:9");
  }

  @Test
  void aCanaryKeepsItsPortIfASidecarIsInjected() {
    var canary = pod("10.0.0.1", "{}, {readinessProbe: {httpGet: {port: 15021}}}");
    canary.getMetadata().getLabels().put("app.kubernetes.io/name", "kserf-canary");

    assertThat(Canaries.probeAddressesOf(List.of(canary))).containsExactly("10.0.0.1:9");
  }

  private static Pod pod(String ip, String container) {
    var yaml = "metadata: {}\nspec: {containers: [%s]}\nstatus: {phase: Running, podIP: '%s'}";
    return new KubernetesSerialization().unmarshal(yaml.formatted(container, ip), Pod.class);
  }
}
