package io.kserf.operator.cluster.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.KeyToPath;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.kserf.api.v1alpha1.cluster.AgentSettings;
import io.kserf.api.v1alpha1.cluster.AgentSettingsBuilder;
import io.kserf.api.v1alpha1.cluster.SerfClusterSpec;
import io.kserf.api.v1alpha1.cluster.SerfClusterSpecBuilder;
import io.kserf.api.v1alpha1.common.SecretRef;
import io.kserf.operator.cluster.encryption.GossipKeyring;
import io.kserf.operator.cluster.members.SampleMembers;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AgentDaemonSetTest {
  @Test
  void theAgentBindsToItsNodesAddressAndReadsTheMountedFiles() {
    assertThat(container(SampleMembers.credentials()).getArgs())
        .containsExactly(
            "agent",
            "-config-dir",
            "/etc/kserf/config",
            "-config-dir",
            "/etc/kserf/rpc",
            "-config-dir",
            "/etc/kserf/keyring",
            "-keyring-file",
            "/etc/kserf/keyring/keys/keyring.json",
            "-node",
            "$(KSERF_NODE_NAME)",
            "-bind",
            "[$(KSERF_HOST_IP)]:9747",
            "-rpc-addr",
            "[$(KSERF_HOST_IP)]:7373",
            "-http-addr",
            "[$(KSERF_HOST_IP)]:9746",
            "-rpc-tls-cert",
            "/etc/kserf/rpc/tls.crt",
            "-rpc-tls-key",
            "/etc/kserf/rpc/tls.key",
            "-rpc-tls-client-ca",
            "/etc/kserf/rpc/ca.crt");
  }

  @Test
  void thePodDeclaresNoPortForWhichTheSchedulerCouldPreemptAnotherPod() {
    assertThat(container(SampleMembers.credentials()).getPorts()).isEmpty();
  }

  @Test
  void withoutEncryptionPodsAreTheSameSoThatNoneRestartsWhenThatChanges() {
    var plain = new AgentCredentials("token", Optional.empty(), Optional.empty());

    assertThat(container(plain)).isEqualTo(container(SampleMembers.credentials()));
    assertThat(mark(Optional.empty()))
        .isEqualTo(AgentConfiguration.restartHash(desired(SampleMembers.credentials(), List.of())));
  }

  @Test
  void thePodRunsWithAsFewRightsAsTheHostNetworkAllows() {
    var pod =
        AgentDaemonSet.of(desired(SampleMembers.credentials(), List.of()))
            .getSpec()
            .getTemplate()
            .getSpec();
    var container = pod.getContainers().getFirst();

    assertThat(pod.getHostNetwork()).isTrue();
    assertThat(pod.getAutomountServiceAccountToken()).isFalse();
    assertThat(pod.getSecurityContext().getRunAsNonRoot()).isTrue();
    assertThat(pod.getSecurityContext().getSeccompProfile().getType()).isEqualTo("RuntimeDefault");
    assertThat(container.getSecurityContext().getReadOnlyRootFilesystem()).isTrue();
    assertThat(container.getSecurityContext().getAllowPrivilegeEscalation()).isFalse();
    assertThat(container.getSecurityContext().getCapabilities().getDrop()).containsExactly("ALL");
    assertThat(container.getSecurityContext().getCapabilities().getAdd()).isEmpty();
  }

  @Test
  void anImageOfAPrivateRegistryIsPulledWithTheNamedSecrets() {
    var agent =
        AgentSettingsBuilder.builder(AgentSettings.DEFAULT)
            .imagePullSecrets(List.of(new SecretRef("registry")))
            .build();
    var spec = SerfClusterSpecBuilder.builder(SerfClusterSpec.defaults()).agent(agent).build();
    var desired =
        new DesiredState(
            SampleMembers.cluster(spec),
            "image",
            SampleMembers.credentials(),
            SampleMembers.CERTIFICATES,
            List.of());

    assertThat(AgentDaemonSet.of(desired).getSpec().getTemplate().getSpec().getImagePullSecrets())
        .extracting(LocalObjectReference::getName)
        .containsExactly("registry");
  }

  @Test
  void everyTaintIsTolerated() {
    var pod =
        AgentDaemonSet.of(desired(SampleMembers.credentials(), List.of()))
            .getSpec()
            .getTemplate()
            .getSpec();

    assertThat(pod.getTolerations())
        .singleElement()
        .satisfies(
            toleration -> {
              assertThat(toleration.getOperator()).isEqualTo("Exists");
              assertThat(toleration.getKey()).isNull();
            });
    assertThat(pod.getNodeSelector()).isEqualTo(Map.of("kubernetes.io/os", "linux"));
  }

  @Test
  void theSelectorIsPartOfThePodsLabels() {
    var spec = AgentDaemonSet.of(desired(SampleMembers.credentials(), List.of())).getSpec();

    assertThat(spec.getTemplate().getMetadata().getLabels())
        .containsAllEntriesOf(spec.getSelector().getMatchLabels());
  }

  @Test
  void seedsAndTagsDoNotRestartAgents() {
    var tagged =
        new DesiredState(
            SampleMembers.cluster(SampleMembers.tagged(Map.of("role", "web"))),
            "image",
            SampleMembers.credentials(),
            SampleMembers.CERTIFICATES,
            List.of("10.0.0.9:7946"));

    assertThat(AgentConfiguration.restartHash(tagged))
        .isEqualTo(AgentConfiguration.restartHash(desired(SampleMembers.credentials(), List.of())));
  }

  @Test
  void anotherKeyDoesNotRestartAgents() {
    var other = new GossipKeyring(List.of("AAAAAAAAAAAAAAAAAAAAAQ=="));
    var mark = AgentConfiguration.restartHash(desired(SampleMembers.credentials(), List.of()));

    assertThat(mark(Optional.of(other))).isEqualTo(mark);
  }

  @Test
  void onlyNeededFilesOfTheKeyringsSecretAreMountedAndNoneIsWritten() {
    var desired = desired(SampleMembers.credentials(), List.of());
    var volume =
        AgentDaemonSet.of(desired).getSpec().getTemplate().getSpec().getVolumes().stream()
            .filter(mounted -> mounted.getName().equals("keyring"))
            .findFirst()
            .orElseThrow();

    assertThat(volume.getSecret().getSecretName()).isEqualTo("fleet-keyring");
    assertThat(volume.getSecret().getItems())
        .containsExactly(
            new KeyToPath("keyring.json", null, "keys/keyring.json"),
            new KeyToPath("encryption.json", null, "encryption.json"));
    // If the Secret is deleted, agents fail to start instead of starting without encryption.
    assertThat(volume.getSecret().getOptional()).isNotEqualTo(true);
    assertThat(AgentConfiguration.configMap(desired).getData().get("agent.json"))
        .contains("\"keyring_file_read_only\" : true");
  }

  @Test
  void theConfigurationHasSerfsFormatAndContainsNoPathAndNoSecret() {
    var config =
        AgentConfiguration.configMap(desired(SampleMembers.credentials(), List.of("10.0.0.1:7946")))
            .getData();

    assertThat(config.keySet()).containsExactlyInAnyOrder("agent.json", "seeds.json");
    assertThat(config.get("agent.json"))
        .contains("\"profile\" : \"lan\"", "\"leave_on_terminate\" : true")
        .doesNotContain("/", SampleMembers.KEY, "token", "handlers");
    assertThat(config.get("seeds.json")).contains("\"retry_join\"", "10.0.0.1:7946");
  }

  @Test
  void theFailureTimeoutAndThePacketSizeArePassedOnToTheAgents() {
    var spec =
        SerfClusterSpecBuilder.builder(SerfClusterSpec.defaults())
            .failureTimeout("30s")
            .packetSize(1232)
            .build();
    var desired =
        new DesiredState(
            SampleMembers.cluster(spec),
            "image",
            SampleMembers.credentials(),
            SampleMembers.CERTIFICATES,
            List.of());

    assertThat(AgentConfiguration.configMap(desired).getData().get("agent.json"))
        .contains("\"failure_timeout\" : \"30s\"", "\"packet_size\" : 1232");
  }

  private static String mark(Optional<GossipKeyring> keyring) {
    return AgentConfiguration.restartHash(
        desired(new AgentCredentials("token", keyring, Optional.empty()), List.of()));
  }

  private static Container container(AgentCredentials credentials) {
    return AgentDaemonSet.of(desired(credentials, List.of()))
        .getSpec()
        .getTemplate()
        .getSpec()
        .getContainers()
        .getFirst();
  }

  private static DesiredState desired(AgentCredentials credentials, List<String> seeds) {
    return new DesiredState(
        SampleMembers.cluster(SerfClusterSpec.defaults()),
        "image",
        credentials,
        SampleMembers.CERTIFICATES,
        seeds);
  }
}
