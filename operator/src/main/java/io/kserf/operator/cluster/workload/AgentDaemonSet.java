package io.kserf.operator.cluster.workload;

import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.AffinityBuilder;
import io.fabric8.kubernetes.api.model.ConfigMapVolumeSourceBuilder;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.NodeSelectorRequirement;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.ProbeBuilder;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.DaemonSetBuilder;
import io.kserf.api.v1alpha1.cluster.AgentPodTemplate;
import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.operator.cluster.encryption.EncryptionStage;
import io.kserf.operator.cluster.encryption.GossipKeyring;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.common.util.Digest;
import io.kserf.operator.kubernetes.Json;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Builds the DaemonSet that runs one agent with minimal privileges on the host network of every
 * selected node.
 *
 * <p>The pod must not declare its ports. On the host network, every declared port is a host port,
 * and the scheduler would preempt a pod of lower priority that has the same port. An agent whose
 * port is in use exits instead, and {@link HostPortLookup} finds the other pod.
 */
final class AgentDaemonSet {
  static final String CONTAINER = "agent";
  static final String GOSSIP_FLAG = "-bind";
  static final String RPC_FLAG = "-rpc-addr";
  static final String HTTP_FLAG = "-http-addr";

  /** With this flag an agent accepts only TLS on its RPC port. */
  static final String RPC_TLS_FLAG = "-rpc-tls-cert";

  /**
   * The keyring is in a subdirectory, so that the agent does not read it as a configuration file.
   */
  private static final String KEYRING_PATH = "keys/" + GossipKeyring.FILE;

  private static final long USER = 65532;
  private static final int OWNER_AND_GROUP_READ = 0440;
  private static final int OWNER_AND_GROUP_RUN = 0550;

  /** An agent takes at most 3 s to leave the cluster. The rest is a safety margin. */
  private static final long GRACE_SECONDS = 15;

  private AgentDaemonSet() {}

  static DaemonSet of(DesiredState desired) {
    var cluster = desired.cluster();
    var template = template(desired);
    if (cluster.getSpec().agent().podTemplate() instanceof AgentPodTemplate additions) {
      add(additions, template);
    }
    var hash = Digest.of(Json.write(template), AgentConfiguration.restartHash(desired));
    template.getMetadata().getAnnotations().put(PodTemplateRevision.HASH_ANNOTATION, hash);
    return new DaemonSetBuilder()
        .withMetadata(ResourceNames.meta(cluster, ResourceNames.agents(cluster)))
        .withNewSpec()
        .withNewSelector()
        .withMatchLabels(ResourceNames.selector(cluster))
        .endSelector()
        .withNewUpdateStrategy()
        // The operator replaces the pods itself; see Rollout.
        .withType("OnDelete")
        .endUpdateStrategy()
        .withTemplate(template)
        .endSpec()
        .build();
  }

  private static PodTemplateSpec template(DesiredState desired) {
    var cluster = desired.cluster();
    var spec = cluster.getSpec();
    return new PodTemplateSpecBuilder()
        .withNewMetadata()
        .withLabels(ResourceNames.labels(cluster))
        .withAnnotations(Map.<String, String>of())
        .endMetadata()
        .withNewSpec()
        .withImagePullSecrets(
            spec.agent().imagePullSecrets().stream()
                .map(secret -> new LocalObjectReference(secret.name()))
                .toList())
        .withServiceAccountName(ResourceNames.agents(cluster))
        .withAutomountServiceAccountToken(false)
        .withHostNetwork(true)
        .withDnsPolicy("ClusterFirstWithHostNet")
        .withPriorityClassName(spec.agent().priorityClassName())
        .withTerminationGracePeriodSeconds(GRACE_SECONDS)
        .withNodeSelector(spec.nodeSelector().matchLabels())
        .withAffinity(affinity(cluster))
        .withTolerations(tolerations(cluster))
        .withNewSecurityContext()
        .withRunAsNonRoot(true)
        .withRunAsUser(USER)
        .withRunAsGroup(USER)
        .withFsGroup(USER)
        .withNewSeccompProfile()
        .withType("RuntimeDefault")
        .endSeccompProfile()
        .endSecurityContext()
        .withContainers(container(desired))
        .withVolumes(volumes(desired))
        .endSpec()
        .build();
  }

  private static void add(AgentPodTemplate additions, PodTemplateSpec template) {
    additions.labels().forEach(template.getMetadata().getLabels()::putIfAbsent);
    template.getMetadata().getAnnotations().putAll(additions.annotations());
    var container = template.getSpec().getContainers().getFirst();
    additions.env().forEach(it -> container.getEnv().add(new EnvVar(it.name(), it.value(), null)));
    for (var added : additions.volumes()) {
      var name = "added-" + Digest.of(added.mountPath());
      var volume = new VolumeBuilder().withName(name);
      if (added.secretName() != null) {
        volume
            .withNewSecret()
            .withSecretName(added.secretName())
            .withDefaultMode(OWNER_AND_GROUP_RUN)
            .endSecret();
      } else {
        volume
            .withNewConfigMap()
            .withName(added.configMapName())
            .withDefaultMode(OWNER_AND_GROUP_RUN)
            .endConfigMap();
      }
      template.getSpec().getVolumes().add(volume.build());
      container
          .getVolumeMounts()
          .add(readOnlyMount(name).edit().withMountPath(added.mountPath()).build());
    }
  }

  private static Container container(DesiredState desired) {
    var spec = desired.cluster().getSpec();
    int httpPort = spec.ports().http();
    return new ContainerBuilder()
        .withName(CONTAINER)
        .withImage(Optional.ofNullable(spec.agent().image()).orElse(desired.image()))
        .withCommand("/opt/kserf/bin/kserf")
        .withArgs(args(desired))
        .withEnv(
            downward("KSERF_NODE_NAME", "spec.nodeName"),
            downward("KSERF_HOST_IP", "status.hostIP"))
        .withNewResources()
        .withRequests(spec.agent().resources().requests())
        .withLimits(spec.agent().resources().limits())
        .endResources()
        // A restart only adds load to an overloaded node, so an agent has at least five minutes to
        // start, and may be unresponsive for a minute.
        .withStartupProbe(probe(httpPort, "/q/health/live", 2, 150))
        .withLivenessProbe(probe(httpPort, "/q/health/live", 10, 6))
        .withReadinessProbe(probe(httpPort, "/q/health/ready", 5, 2))
        // This makes the pod's status show why the agent stopped.
        .withTerminationMessagePolicy("FallbackToLogsOnError")
        .withNewSecurityContext()
        .withAllowPrivilegeEscalation(false)
        .withReadOnlyRootFilesystem(true)
        .withNewCapabilities()
        .withDrop("ALL")
        .endCapabilities()
        .endSecurityContext()
        .withVolumeMounts(readOnlyMount("config"), readOnlyMount("rpc"), readOnlyMount("keyring"))
        .addToVolumeMounts(new VolumeMountBuilder().withName("tmp").withMountPath("/tmp").build())
        .build();
  }

  private static List<String> args(DesiredState desired) {
    var ports = desired.cluster().getSpec().ports();
    return List.of(
        "agent",
        "-config-dir",
        "/etc/kserf/config",
        "-config-dir",
        "/etc/kserf/rpc",
        "-config-dir",
        "/etc/kserf/keyring",
        "-keyring-file",
        "/etc/kserf/keyring/" + KEYRING_PATH,
        "-node",
        "$(KSERF_NODE_NAME)",
        GOSSIP_FLAG,
        onHostIp(ports.gossip()),
        RPC_FLAG,
        onHostIp(ports.rpc()),
        HTTP_FLAG,
        onHostIp(ports.http()),
        RPC_TLS_FLAG,
        "/etc/kserf/rpc/" + AgentConfiguration.TLS_CERTIFICATE,
        "-rpc-tls-key",
        "/etc/kserf/rpc/" + AgentConfiguration.TLS_KEY,
        "-rpc-tls-client-ca",
        "/etc/kserf/rpc/" + AgentConfiguration.TLS_CA);
  }

  /**
   * The kubelet inserts the bare address, so it is put in brackets, which IPv6 requires and IPv4
   * allows.
   */
  private static String onHostIp(int port) {
    return "[$(KSERF_HOST_IP)]:" + port;
  }

  private static EnvVar downward(String name, String field) {
    return new EnvVarBuilder()
        .withName(name)
        .withNewValueFrom()
        .withNewFieldRef()
        // This is the API server's default. The reference is an atomic field, so without it every
        // comparison would find a difference and cause a write.
        .withApiVersion("v1")
        .withFieldPath(field)
        .endFieldRef()
        .endValueFrom()
        .build();
  }

  private static Probe probe(int port, String path, int periodSeconds, int failures) {
    return new ProbeBuilder()
        .withNewHttpGet()
        .withPath(path)
        .withPort(new IntOrString(port))
        .endHttpGet()
        .withPeriodSeconds(periodSeconds)
        .withTimeoutSeconds(10)
        .withFailureThreshold(failures)
        .build();
  }

  private static List<Volume> volumes(DesiredState desired) {
    var cluster = desired.cluster();
    var config = new ConfigMapVolumeSourceBuilder().withName(ResourceNames.config(cluster)).build();
    return List.of(
        new VolumeBuilder().withName("config").withConfigMap(config).build(),
        secretVolume("rpc", ResourceNames.rpc(cluster)),
        keyringVolume(ResourceNames.keyring(cluster)),
        new VolumeBuilder().withName("tmp").withNewEmptyDir().endEmptyDir().build());
  }

  private static Volume secretVolume(String name, String secret) {
    return new VolumeBuilder()
        .withName(name)
        .withNewSecret()
        .withSecretName(secret)
        .withDefaultMode(OWNER_AND_GROUP_READ)
        .endSecret()
        .build();
  }

  /**
   * Mounts the keyring without the retired keys. It is mounted even while gossip is unencrypted: if
   * the Secret is deleted, an agent must fail to start instead of starting without encryption.
   */
  private static Volume keyringVolume(String secret) {
    return new VolumeBuilder(secretVolume("keyring", secret))
        .editSecret()
        .addNewItem(GossipKeyring.FILE, null, KEYRING_PATH)
        .addNewItem(EncryptionStage.FILE, null, EncryptionStage.FILE)
        .endSecret()
        .build();
  }

  private static VolumeMount readOnlyMount(String volume) {
    return new VolumeMountBuilder()
        .withName(volume)
        .withMountPath("/etc/kserf/" + volume)
        .withReadOnly(true)
        .build();
  }

  private static @Nullable Affinity affinity(SerfCluster cluster) {
    var expressions = cluster.getSpec().nodeSelector().matchExpressions();
    if (expressions.isEmpty()) {
      return null;
    }
    var requirements =
        expressions.stream().map(it -> Json.convert(it, NodeSelectorRequirement.class)).toList();
    return new AffinityBuilder()
        .withNewNodeAffinity()
        .withNewRequiredDuringSchedulingIgnoredDuringExecution()
        .addNewNodeSelectorTerm()
        .withMatchExpressions(requirements)
        .endNodeSelectorTerm()
        .endRequiredDuringSchedulingIgnoredDuringExecution()
        .endNodeAffinity()
        .build();
  }

  private static List<Toleration> tolerations(SerfCluster cluster) {
    return cluster.getSpec().tolerations().stream()
        .map(toleration -> Json.convert(toleration, Toleration.class))
        .toList();
  }
}
