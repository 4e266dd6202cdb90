package io.kserf.operator.kube;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.FieldValidateable;
import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.kserf.binaries.ApiServerFlags;
import io.kserf.binaries.FetchedBinary;
import io.kserf.binaries.FreePorts;
import io.kserf.binaries.Repository;
import io.kserf.operator.apiserver.ApiConnections;
import io.kserf.operator.certificates.OperatorTestAuthority;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.logging.ConsoleHandler;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

/**
 * A real Kubernetes API server and etcd on loopback, with Kserf's manifests applied. There is no
 * controller and no kubelet: a test makes nodes and pods itself.
 */
public final class ApiServer implements AutoCloseable {
  private static final String ADMIN_TOKEN = "admin-of-a-test";
  private static final String OPERATOR_TOKEN = "operator-of-a-test";
  private static final String OPERATOR = "system:serviceaccount:kserf-system:kserf-operator";

  /**
   * All clients share this instance, because a client's own Vert.x would keep running after the
   * client is closed.
   */
  public static final Vertx VERTX = Vertx.vertx();

  private static final HttpClient.Factory HTTP = new ApiConnections(VERTX, ApiConnections.SILENCE);

  /** This is also shared, because preparing the deserializers for Kubernetes objects is slow. */
  private static final KubernetesSerialization JSON = new KubernetesSerialization();

  /** Less frequent garbage collection saves Go programs a quarter of their CPU time. */
  private static final String GOGC = "400";

  /** A strong reference, so that its level stays set. */
  private static final Logger ROOT_LOGGER = Logger.getLogger("");

  static {
    // Without the Quarkus configuration, everything is logged. That is slow, and the debug logging
    // of the SDK and of the JDK's certificate code has bugs that lose events and can deadlock
    // threads.
    ROOT_LOGGER.setLevel(Level.WARNING);
    // The warnings of operators are the only trace of a test that has failed once.
    ROOT_LOGGER.addHandler(new ConsoleHandler());

    // Tests poll this server with a growing interval. At four requests per second from each test,
    // polls were the server's most frequent requests.
    Awaitility.setDefaultPollInterval((count, _) -> Duration.ofMillis(Math.min(100L * count, 800)));
  }

  private final Path binaries;
  private final Path folder;
  private final int etcdPort = FreePorts.free();
  private final int port = FreePorts.free();
  private final LoggedProcess etcd;
  private LoggedProcess apiServer;
  private @Nullable KubernetesClient client;

  private ApiServer(Path binaries, Path folder) {
    this.binaries = binaries;
    this.folder = folder;
    writeFiles();
    this.etcd = startEtcd();
    this.apiServer = startApiServer();
  }

  /** Ready to use. Skips or fails the calling test where the binaries are missing. */
  public static ApiServer start() {
    try {
      var binaries = FetchedBinary.KUBERNETES.orSkip();
      var server = new ApiServer(binaries, Files.createTempDirectory("kserf-api-server-"));
      try {
        server.awaitReady();
        server.applyManifests();
        return server;
      } catch (RuntimeException | Error e) {
        server.close();
        throw e;
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** A client with all permissions. */
  public synchronized KubernetesClient client() {
    if (client == null) {
      client = newClient();
    }
    return client;
  }

  /** Another client, which the caller closes. */
  public KubernetesClient newClient() {
    var config = Config.fromKubeconfig(read(adminKubeconfig()));
    // The default is 10 s, in which a busy machine may not even make the first connection.
    config.setConnectionTimeout(60_000);
    config.setRequestTimeout(60_000);
    return builder(config).build();
  }

  /**
   * Like {@link #newClient}, but with only the permissions that the manifests give the operator.
   */
  public KubernetesClient newOperatorClient() {
    return newOperatorClient(http -> {});
  }

  /** A client with the permissions of this user, which the caller closes. */
  public KubernetesClient newClientOf(String user) {
    return builder(
            new ConfigBuilder(client().getConfiguration()).withImpersonateUsername(user).build())
        .build();
  }

  /** A new proxy in front of this server. */
  public FaultyProxy newProxy() {
    return FaultyProxy.before(port);
  }

  /** As {@link #newOperatorClient}, through a proxy. */
  public KubernetesClient newOperatorClient(FaultyProxy through) {
    var config = operatorConfig();
    config.setMasterUrl(through.url());
    return builder(config).build();
  }

  /** As {@link #newOperatorClient(FaultyProxy)}, with connections that the caller controls. */
  public KubernetesClient newOperatorClient(FaultyProxy through, ApiConnections connections) {
    var config = operatorConfig();
    config.setMasterUrl(through.url());
    return builder(config).withHttpClientFactory(connections).build();
  }

  /** As {@link #newOperatorClient()}, with a change to its HTTP client. */
  public KubernetesClient newOperatorClient(Consumer<HttpClient.Builder> change) {
    return builder(operatorConfig()).withHttpClientBuilderConsumer(change).build();
  }

  private Config operatorConfig() {
    var config = Config.fromKubeconfig(read(operatorKubeconfig()));
    // The same value as in application.properties.
    config.setRequestRetryBackoffLimit(0);
    return config;
  }

  private static KubernetesClientBuilder builder(Config config) {
    return new KubernetesClientBuilder()
        .withConfig(config)
        .withHttpClientFactory(HTTP)
        .withKubernetesSerialization(JSON);
  }

  /** As {@link #newOperatorClient()}, for an operator that the cutter can kill. */
  public KubernetesClient newOperatorClient(ConnectionCutter cutter) {
    return newOperatorClient(http -> http.addOrReplaceInterceptor("cutter", cutter));
  }

  /**
   * A kubeconfig for the operator's ServiceAccount, with the permissions that the manifests give
   * it.
   */
  public Path operatorKubeconfig() {
    return folder.resolve("operator.kubeconfig");
  }

  /** As {@link #operatorKubeconfig()}, for an operator that goes through a proxy. */
  public Path operatorKubeconfig(FaultyProxy through) {
    try {
      return Files.writeString(
          folder.resolve("through-proxy.kubeconfig"), kubeconfig(through.url(), OPERATOR_TOKEN));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The file with the server's certificate and its CA. */
  public Path certificate() {
    return folder.resolve("certs/apiserver.crt");
  }

  /** Output and errors of a kubectl that succeeds. */
  public String kubectl(String... args) {
    var result = run("", args);
    assertThat(result.exit()).as("kubectl %s%n%s", String.join(" ", args), result.text()).isZero();
    return result.text();
  }

  /** Output of a kubectl that may fail: then it is empty. */
  public Optional<String> tryKubectl(String... args) {
    var result = run("", args);
    return result.exit() == 0 ? Optional.of(result.text()) : Optional.empty();
  }

  /** The API server's message for an object that it rejects. */
  public String refusal(String manifest) {
    var object =
        client()
            .resource(JSON.unmarshal(manifest, GenericKubernetesResource.class))
            .fieldValidation(FieldValidateable.Validation.STRICT);
    try {
      throw new AssertionError("accepted: " + JSON.asYaml(object.create()));
    } catch (KubernetesClientException e) {
      return e.getStatus().getMessage();
    }
  }

  /** kubectl's message for a change that the API server rejects. */
  public String refusalOfChange(String manifest) {
    var result = run(manifest, "apply", "--dry-run=server", "-f", "-");
    assertThat(result.exit()).as(result.text()).isNotZero();
    return result.text();
  }

  /** The manifest as the API server would store it, in YAML that quotes no words. */
  public String accepted(String manifest) {
    var stored =
        client()
            .resource(JSON.unmarshal(manifest, GenericKubernetesResource.class))
            .dryRun()
            .fieldValidation(FieldValidateable.Validation.STRICT)
            .fieldManager("test")
            .serverSideApply();
    return JSON.asYaml(stored).replaceAll("(?m): \"([\\w-]+)\"$", ": $1");
  }

  /** The kind of an object that the API server would accept from {@code kubectl apply}. */
  public String appliedKind(String manifest) {
    var result = run(manifest, "apply", "--dry-run=server", "-o", "jsonpath={.kind}", "-f", "-");
    assertThat(result.exit()).as(result.text()).isZero();
    return result.text();
  }

  /**
   * @param options of kubectl apply
   */
  public void apply(String manifest, String... options) {
    var args = new ArrayList<>(List.of("apply", "-f", "-"));
    args.addAll(List.of(options));
    var result = run(manifest, args.toArray(String[]::new));
    assertThat(result.exit()).as(result.text()).isZero();
  }

  public void kill() {
    apiServer.kill();
  }

  /** After {@link #kill}. */
  public void startAgain() {
    apiServer = startApiServer();
    awaitReady();
  }

  @Override
  public void close() {
    if (client != null) {
      client.close();
    }
    apiServer.close();
    etcd.close();
    delete();
  }

  /**
   * Runs a shell script until a command fails; its kubectl has all permissions here.
   *
   * @return output and errors; empty if a command failed
   */
  public Optional<String> tryScript(String script, Path workingFolder) {
    var shell = new ProcessBuilder("bash", "-ec", script).directory(workingFolder.toFile());
    shell.environment().put("KUBECONFIG", adminKubeconfig().toString());
    shell.environment().merge("PATH", binaries.toString(), (path, ours) -> ours + ":" + path);
    var result = run("", shell);
    return result.exit() == 0 ? Optional.of(result.text()) : Optional.empty();
  }

  private record Result(int exit, String text) {}

  private Result run(String input, String... args) {
    var command =
        new ArrayList<>(
            List.of(
                binaries.resolve("kubectl").toString(),
                "--kubeconfig",
                adminKubeconfig().toString()));
    command.addAll(List.of(args));
    return run(input, new ProcessBuilder(command));
  }

  private static Result run(String input, ProcessBuilder command) {
    try {
      var process = command.redirectErrorStream(true).start();
      try (var stdin = process.getOutputStream()) {
        stdin.write(input.getBytes(StandardCharsets.UTF_8));
      }
      var text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      return new Result(process.waitFor(), text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AssertionError("interrupted while a command ran", e);
    }
  }

  /**
   * @param folder a kustomization directory, relative to the root of the repository
   */
  public void applyFolder(String folder) {
    kubectl("apply", "-k", Repository.path(folder).toString());
  }

  /** Without validation, for which the server would first build its OpenAPI documents. */
  private void applyUnvalidated(String folder) {
    kubectl("apply", "--validate=false", "-k", Repository.path(folder).toString());
  }

  private void applyManifests() {
    applyUnvalidated("deploy/base");
    // The API server makes this namespace itself, a moment after it is ready.
    await("namespace kube-node-lease")
        .atMost(Duration.ofSeconds(30))
        .until(() -> client().namespaces().withName("kube-node-lease").get() != null);
    applyUnvalidated("deploy/healing");
    applyUnvalidated("deploy/configmap-refresh");
    awaitServed(
        "serfclusters.kserf.io",
        "serfevents.kserf.io",
        "serffences.kserf.io",
        "serfhandlers.kserf.io",
        "serfhealings.kserf.io",
        "serfhealingpolicies.kserf.io",
        "serfmemberslices.kserf.io",
        "serfqueries.kserf.io",
        "serfservices.kserf.io");
  }

  /**
   * Waits until the API server serves these custom resources, which takes a moment after their CRDs
   * are created.
   */
  public void awaitServed(String... resources) {
    var kinds = String.join(",", resources);
    await("the API server knows " + kinds)
        .atMost(Duration.ofSeconds(60))
        .until(() -> tryKubectl("get", kinds, "--all-namespaces").isPresent());
  }

  private void awaitReady() {
    await("the API server is ready")
        .atMost(Duration.ofMinutes(2))
        .ignoreExceptionsInstanceOf(KubernetesClientException.class)
        .until(
            () -> {
              assertThat(apiServer.isAlive()).as(apiServer::output).isTrue();
              return isReady();
            });
  }

  private boolean isReady() {
    var config = Config.fromKubeconfig(read(adminKubeconfig()));
    config.setRequestRetryBackoffLimit(0);
    try (var once = builder(config).build()) {
      return "ok".equals(once.raw("/readyz"));
    }
  }

  private LoggedProcess startEtcd() {
    var url = "http://127.0.0.1:" + etcdPort;
    var peer = "http://127.0.0.1:" + FreePorts.free();
    return LoggedProcess.start(
        folder.resolve("etcd.log"),
        // One thread is enough, and uses less CPU time.
        Map.of("GOMAXPROCS", "1", "GOGC", GOGC),
        List.of(
            binaries.resolve("etcd").toString(),
            "--data-dir=" + folder.resolve("etcd"),
            "--listen-client-urls=" + url,
            "--advertise-client-urls=" + url,
            "--listen-peer-urls=" + peer,
            "--initial-advertise-peer-urls=" + peer,
            "--initial-cluster=default=" + peer,
            "--unsafe-no-fsync"));
  }

  private LoggedProcess startApiServer() {
    return LoggedProcess.start(
        folder.resolve("kube-apiserver.log"),
        Map.of("GOGC", GOGC),
        ApiServerFlags.appendedTo(
            binaries,
            binaries.resolve("kube-apiserver").toString(),
            "--etcd-servers=http://127.0.0.1:" + etcdPort,
            "--bind-address=127.0.0.1",
            "--advertise-address=127.0.0.1",
            "--secure-port=" + port,
            "--service-cluster-ip-range=10.0.0.0/22,fd00:10::/112",
            "--authorization-mode=RBAC",
            "--token-auth-file=" + folder.resolve("tokens.csv"),
            "--service-account-issuer=https://kubernetes.default.svc",
            "--service-account-key-file=" + folder.resolve("sa.crt"),
            "--service-account-signing-key-file=" + folder.resolve("sa.key"),
            "--endpoint-reconciler-type=none",
            "--enable-priority-and-fairness=false",
            "--cert-dir=" + folder.resolve("certs")));
  }

  private Path adminKubeconfig() {
    return folder.resolve("admin.kubeconfig");
  }

  private void writeFiles() {
    try {
      Files.writeString(
          folder.resolve("tokens.csv"),
          "%s,admin,admin,\"system:masters\"%n%s,%s,operator,\"system:serviceaccounts\"%n"
              .formatted(ADMIN_TOKEN, OPERATOR_TOKEN, OPERATOR));
      var url = "https://127.0.0.1:" + port;
      Files.writeString(adminKubeconfig(), kubeconfig(url, ADMIN_TOKEN));
      Files.writeString(operatorKubeconfig(), kubeconfig(url, OPERATOR_TOKEN));
      var signer = new OperatorTestAuthority().issue("service-accounts", false);
      Files.writeString(folder.resolve("sa.crt"), signer.get("tls.crt"));
      Files.writeString(folder.resolve("sa.key"), signer.get("tls.key"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String kubeconfig(String url, String token) {
    return """
        apiVersion: v1
        kind: Config
        clusters: [{name: test, cluster: {server: "%s", insecure-skip-tls-verify: true}}]
        users: [{name: test, user: {token: %s}}]
        contexts: [{name: test, context: {cluster: test, user: test}}]
        current-context: test
        """
        .formatted(url, token);
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void delete() {
    try (var files = Files.walk(folder)) {
      files.sorted(Comparator.reverseOrder()).forEach(file -> file.toFile().delete());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
