package io.kserf.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kserf.binaries.ProcessResult;
import io.kserf.binaries.Repository;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** A server's Deployment, ConfigMap, certificate and SerfHandler, in a namespace of their own. */
final class ServerPods {
  private static final Pattern RELEASE = Pattern.compile("release: (\\w+)");

  final Server server;
  final String namespace;
  private final Fleet fleet;
  private final List<String> objects;

  ServerPods(Fleet fleet, Server server, String manifest) {
    this.fleet = fleet;
    this.server = server;
    namespace = server + "-" + UUID.randomUUID().toString().substring(0, 8);
    objects =
        Stream.of(manifest.replaceAll("(?m)^  namespace: .*\n", "").split("(?m)^---\n"))
            .filter(object -> !object.contains("kind: Namespace"))
            .toList();
  }

  void create() {
    server.pushImage(fleet.cluster);
    kubectl("create", "namespace", namespace);
    renewCertificate();
    apply(String.join("---\n", objects));
  }

  void awaitPods() {
    kubectl("rollout", "status", "deployment/" + server, "--timeout=3m");
  }

  /** Waits until the SerfHandler's status counts every pod as up to date. */
  void awaitSummary() {
    int count = pods().size();
    await("the status counts all pods")
        .until(() -> status("reload.summary"), (count + "/" + count)::equals);
  }

  void awaitReason(String condition, String reason) {
    await(condition + " has the reason " + reason)
        .untilAsserted(
            () ->
                assertThat(status("conditions[?(@.type=='" + condition + "')].reason"))
                    .isEqualTo(reason));
  }

  String status(String path) {
    return kubectl("get", "serfhandler/" + server, "--output=jsonpath={.status." + path + "}");
  }

  List<Pod> pods() {
    return fleet.api.pods().inNamespace(namespace).list().getItems();
  }

  /** The manifest of the ConfigMap with another release. */
  String configMap(String release) {
    return objects.stream()
        .filter(object -> object.contains("kind: ConfigMap"))
        .findFirst()
        .orElseThrow()
        .replace("release: v0", "release: " + release);
  }

  void change(String release) {
    apply(configMap(release));
  }

  /**
   * Applies a release, and returns the seconds from the start of kubectl until all pods have it.
   */
  double secondsUntil(String what, Function<Pod, String> releaseOf, String release) {
    var pods = pods();
    var race = fleet.times.after(server + ": ConfigMap applied");
    change(release);
    race.expect(what, () -> pods.stream().map(releaseOf).allMatch(release::equals)).await();
    return race.seconds(what);
  }

  void awaitServed(String release) {
    awaitServed(release, pods());
  }

  void awaitServed(String release, List<Pod> pods) {
    await("the pods serve " + release)
        .untilAsserted(() -> assertThat(pods).map(this::served).containsOnly(release));
  }

  /** The release in the configuration that a pod has loaded. */
  String served(Pod pod) {
    var url = "/api/v1/namespaces/%s/pods/%s:%d/proxy%s";
    return releaseIn(
        fleet.api.raw(
            url.formatted(namespace, pod.getMetadata().getName(), server.port, server.page)));
  }

  /** The release in a pod's file. */
  String mounted(Pod pod) {
    return releaseIn(read(pod, server.configFile));
  }

  String read(Pod pod, String file) {
    return kubectl("exec", pod.getMetadata().getName(), "--", "/bin/cat", "/config/" + file);
  }

  private static String releaseIn(String text) {
    var matcher = RELEASE.matcher(text);
    return matcher.find() ? matcher.group(1) : text;
  }

  /** Writes a new self-signed certificate for server.test to the Secret NAME-tls. */
  void renewCertificate() {
    var key = file("key");
    var certificate = file("crt");
    var command =
        "openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=server.test -addext subjectAltName=DNS:server.test";
    var files = Stream.of("-keyout", key.toString(), "-out", certificate.toString());
    ProcessResult.run(Stream.concat(Stream.of(command.split(" ")), files).toArray()).orFail();
    apply(
        kubectl(
            "create",
            "secret",
            "tls",
            server + "-tls",
            "--cert=" + certificate,
            "--key=" + key,
            "--dry-run=client",
            "--output=yaml"));
  }

  /** Waits until all pods serve the release over TLS, with the latest certificate. */
  void awaitServedWithCertificate(String release, int port) {
    await("the pods serve the latest certificate")
        .atMost(Duration.ofMinutes(2))
        .pollInterval(Duration.ofSeconds(1))
        .untilAsserted(
            () ->
                assertThat(pods())
                    .map(pod -> servedWithCertificate(pod, port))
                    .containsOnly(release));
  }

  private String servedWithCertificate(Pod pod, int port) {
    var address = "::%s:%d".formatted(pod.getStatus().getPodIP(), port);
    var curl =
        List.of(
            "curl",
            "-sSm5",
            "-utest:test",
            "--noproxy",
            "*",
            "--cacert",
            file("crt").toString(),
            "--connect-to",
            address,
            "https://server.test" + server.page);
    fleet.cluster.startOn(pod.getSpec().getNodeName(), file("answer"), curl).onExit().join();
    return releaseIn(Repository.read(file("answer")));
  }

  /** How often each pod has reloaded, according to its own log. */
  List<Integer> reloads() {
    var pods = pods();
    assertThat(pods)
        .flatMap(pod -> pod.getStatus().getContainerStatuses())
        .as("a restart would also load the files, and would begin a new log")
        .allMatch(container -> container.getRestartCount() == 0);
    return pods.stream().map(this::log).map(server::reloadsIn).toList();
  }

  String log(Pod pod) {
    return fleet.api.pods().resource(pod).getLog();
  }

  /** A file of this test beside the logs of the cluster, which the next cluster deletes. */
  Path file(String suffix) {
    return Repository.path("testing/e2e/target/cluster/logs").resolve(namespace + "." + suffix);
  }

  void apply(String manifest) {
    fleet.kubectl.run(List.of("apply", "--namespace=" + namespace, "--filename=-"), manifest);
  }

  String kubectl(String... words) {
    return fleet.kubectl.run(
        Stream.concat(Stream.of("--namespace=" + namespace), Stream.of(words)).toList());
  }

  ConditionFactory await(String what) {
    return Awaitility.await(server + ": " + what)
        .atMost(Duration.ofMinutes(1))
        .pollDelay(Duration.ZERO)
        .pollInterval(Duration.ofMillis(500))
        .ignoreExceptionsInstanceOf(KubernetesClientException.class);
  }
}
