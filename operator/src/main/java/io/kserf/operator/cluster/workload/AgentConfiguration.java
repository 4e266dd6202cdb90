package io.kserf.operator.cluster.workload;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.kserf.api.v1alpha1.cluster.AgentSettings;
import io.kserf.api.v1alpha1.cluster.SerfClusterSpec;
import io.kserf.api.v1alpha1.common.EventFilter;
import io.kserf.operator.cluster.certificates.CertificateRotation;
import io.kserf.operator.cluster.encryption.KeyringSecret;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.common.util.Digest;
import io.kserf.operator.kubernetes.Json;
import io.kserf.operator.kubernetes.Secrets;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * The files that agents read: a ConfigMap with their configuration, and Secrets. The keys are in a
 * separate Secret, see {@link KeyringSecret}.
 */
final class AgentConfiguration {
  static final String RPC_FILE = "rpc.json";
  static final String RPC_AUTH = "rpc_auth";
  static final String RPC_AUTH_READ = "rpc_auth_read";
  static final String TLS_CERTIFICATE = "tls.crt";
  static final String TLS_KEY = "tls.key";
  static final String TLS_CA = "ca.crt";

  /**
   * The maximum size of an encoded user event in bytes. Admission allows 512 for the name and
   * payload, the encoding adds up to 40, and every admitted event must be sendable.
   */
  private static final int USER_EVENT_SIZE_LIMIT = 560;

  private AgentConfiguration() {}

  static ConfigMap configMap(DesiredState desired) {
    var cluster = desired.cluster();
    var settings = settings(cluster.getSpec());
    settings.put("tags", cluster.getSpec().tags());
    return new ConfigMapBuilder()
        .withMetadata(ResourceNames.meta(cluster, ResourceNames.config(cluster)))
        .withData(
            Map.of(
                "agent.json", Json.write(settings),
                "seeds.json", Json.write(Map.of("retry_join", desired.seeds()))))
        .build();
  }

  static Secret rpcSecret(DesiredState desired) {
    return Secrets.owned(
        desired.cluster(),
        ResourceNames.rpc(desired.cluster()),
        Map.of(
            RPC_FILE,
            tokens(desired.credentials()),
            TLS_CERTIFICATE,
            desired.certificates().agentsCertificate(),
            TLS_KEY,
            desired.certificates().agentsKey(),
            TLS_CA,
            desired.certificates().trusted()));
  }

  private static String tokens(AgentCredentials credentials) {
    return Json.write(
        new TreeMap<>(
            Map.of(RPC_AUTH, credentials.token(), RPC_AUTH_READ, credentials.readToken())));
  }

  /**
   * The Secret for users of {@code kubectl kserf}. It is separate so that its readers can neither
   * impersonate an agent nor sign certificates.
   */
  static Secret clientSecret(DesiredState desired) {
    return secretForClients(
        desired, ResourceNames.client(desired.cluster()), desired.credentials().token());
  }

  /**
   * The Secret for programs that only read members and events. The token alone restricts them: the
   * client certificate is the same, and agents accept no command without a token.
   */
  static Secret readerSecret(DesiredState desired) {
    return secretForClients(
        desired, ResourceNames.reader(desired.cluster()), desired.credentials().readToken());
  }

  private static Secret secretForClients(DesiredState desired, String name, String token) {
    var cluster = desired.cluster();
    return Secrets.owned(
        cluster,
        name,
        Map.of(
            "token",
            token,
            "server-name",
            CertificateRotation.serverName(cluster),
            TLS_CERTIFICATE,
            desired.certificates().operatorCertificate(),
            TLS_KEY,
            desired.certificates().operatorKey(),
            TLS_CA,
            desired.certificates().trusted()));
  }

  /**
   * A hash that changes whenever agents must restart to apply their settings. It excludes tags,
   * seeds, keys and encryption, which running agents receive by RPC.
   */
  static String restartHash(DesiredState desired) {
    return Digest.of(
        Json.write(settings(desired.cluster().getSpec())), tokens(desired.credentials()));
  }

  private static Map<String, Object> settings(SerfClusterSpec spec) {
    var settings = new TreeMap<String, Object>();
    settings.put("profile", spec.profile().name().toLowerCase(Locale.ROOT));
    if (spec.failureTimeout() != null) {
      settings.put("failure_timeout", spec.failureTimeout());
    }
    if (spec.packetSize() != null) {
      settings.put("packet_size", spec.packetSize());
    }
    settings.put(
        "log_level",
        switch (spec.agent().logLevel()) {
          case TRACE, DEBUG, INFO -> spec.agent().logLevel().name();
          case WARNING -> "WARN";
          case ERROR -> "ERR";
        });
    settings.put("leave_on_terminate", true);
    settings.put("keyring_file_read_only", true);
    settings.put("retry_interval", "5s");
    settings.put("user_event_size_limit", USER_EVENT_SIZE_LIMIT);
    if (!spec.agent().handlers().isEmpty()) {
      settings.put(
          "handlers", spec.agent().handlers().stream().map(AgentConfiguration::handler).toList());
    }
    return settings;
  }

  private static Map<String, Object> handler(AgentSettings.Handler handler) {
    var filters = handler.events().stream().map(EventFilter::toSerfSyntax).toList();
    return Map.of("on", String.join(",", filters), "exec", handler.command());
  }
}
