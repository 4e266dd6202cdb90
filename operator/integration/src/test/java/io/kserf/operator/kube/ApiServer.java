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
import io.kserf.binaries.LocalApiServer;
import io.kserf.binaries.LoggedProcess;
import io.kserf.binaries.Repository;
import io.kserf.operator.kubernetes.apiserver.ApiConnections;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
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
  /**
   * All clients share this instance, because a client's own Vert.x would keep running after the
   * client is closed.
   */
  public static final Vertx VERTX = Vertx.vertx();

  private static final HttpClient.Factory HTTP = new ApiConnections(VERTX, ApiConnections.SILENCE);

  /** This is also shared, because preparing the deserializers for Kubernetes objects is slow. */
  private static final KubernetesSerialization JSON = new KubernetesSerialization();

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

  private final Path folder;
  private final LocalApiServer server;
  private @Nullable KubernetesClient client;

  private ApiServer(Path folder) {
    this.folder = folder;
    this.server = new LocalApiServer(folder);
  }

  /** Ready to use. Skips or fails the calling test where the binaries are missing. */
  public static ApiServer start() {
    return start(Repository.root());
  }

  /** Like {@link #start()}, with the manifests of this checkout of Kserf. */
  public static ApiServer start(Path checkout) {
    try {
      var server = new ApiServer(Files.createTempDirectory("kserf-api-server-"));
      try {
        server.writeOperatorKubeconfig();
        server.applyManifests(checkout);
        return server;
      } catch (IOException | RuntimeException | Error e) {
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
    var config = Config.fromKubeconfig(read(server.kubeconfig()));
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

  /** See {@link LocalApiServer#startControllers}. They would disturb other tests of this server. */
  public LoggedProcess startControllers(String... names) {
    return server.startControllers(names);
  }

  /** See {@link LocalApiServer#startScheduler}. */
  public LoggedProcess startScheduler() {
    return server.startScheduler();
  }

  /** A new proxy in front of this server. */
  public FaultyProxy newProxy() {
    return FaultyProxy.before(server.port());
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
          folder.resolve("through-proxy.kubeconfig"),
          LocalApiServer.operatorKubeconfig(through.url()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The file with the server's certificate and its CA. */
  public Path certificate() {
    return server.certificate();
  }

  /** Output and errors of a kubectl that succeeds. */
  public String kubectl(String... args) {
    var result = server.run("", args);
    assertThat(result.exit()).as("kubectl %s%n%s", String.join(" ", args), result.text()).isZero();
    return result.text();
  }

  /** Output of a kubectl that may fail: then it is empty. */
  public Optional<String> tryKubectl(String... args) {
    var result = server.run("", args);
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
    var result = server.run(manifest, "apply", "--dry-run=server", "-f", "-");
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
    var result =
        server.run(manifest, "apply", "--dry-run=server", "-o", "jsonpath={.kind}", "-f", "-");
    assertThat(result.exit()).as(result.text()).isZero();
    return result.text();
  }

  /**
   * @param options of kubectl apply
   */
  public void apply(String manifest, String... options) {
    var args = new ArrayList<>(List.of("apply", "-f", "-"));
    args.addAll(List.of(options));
    var result = server.run(manifest, args.toArray(String[]::new));
    assertThat(result.exit()).as(result.text()).isZero();
  }

  public void kill() {
    server.kill();
  }

  /** After {@link #kill}. */
  public void startAgain() {
    server.startAgain();
  }

  @Override
  public void close() {
    if (client != null) {
      client.close();
    }
    server.close();
    delete();
  }

  /**
   * Runs a shell script until a command fails; its kubectl has all permissions here.
   *
   * @return output and errors; empty if a command failed
   */
  public Optional<String> tryScript(String script, Path workingFolder) {
    var result = server.runScript(script, workingFolder);
    return result.exit() == 0 ? Optional.of(result.text()) : Optional.empty();
  }

  /**
   * @param folder a kustomization directory, relative to the root of the repository
   */
  public void applyFolder(String folder) {
    kubectl("apply", "-k", Repository.path(folder).toString());
  }

  /** Without validation, for which the server would first build its OpenAPI documents. */
  private void applyUnvalidated(Path directory) {
    kubectl("apply", "--validate=false", "-k", directory.toString());
  }

  private void applyManifests(Path checkout) {
    applyUnvalidated(checkout.resolve("deploy/base"));
    // The API server makes this namespace itself, a moment after it is ready.
    await("namespace kube-node-lease")
        .until(() -> client().namespaces().withName("kube-node-lease").get() != null);
    applyUnvalidated(checkout.resolve("deploy/healing"));
    applyUnvalidated(checkout.resolve("deploy/reload"));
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
        .until(() -> tryKubectl("get", kinds, "--all-namespaces").isPresent());
  }

  private void writeOperatorKubeconfig() throws IOException {
    Files.writeString(operatorKubeconfig(), LocalApiServer.operatorKubeconfig(server.url()));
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
