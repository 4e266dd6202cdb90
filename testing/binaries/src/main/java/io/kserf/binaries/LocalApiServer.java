package io.kserf.binaries;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A real, empty Kubernetes API server with its etcd, on loopback. */
public final class LocalApiServer implements AutoCloseable {
  private static final String ADMIN_TOKEN = "admin-of-a-test";
  private static final String OPERATOR_TOKEN = "operator-of-a-test";
  private static final String OPERATOR = "system:serviceaccount:kserf-system:kserf-operator";

  /** Less frequent garbage collection saves Go programs a quarter of their CPU time. */
  private static final String GOGC = "400";

  private final Path binaries = FetchedBinary.KUBERNETES.orSkip();
  private final Path folder;
  private final int etcdPort = FreePorts.free();
  private final int port = FreePorts.free();
  private final LoggedProcess etcd;
  private LoggedProcess apiServer;

  /**
   * Starts the server and waits until it is ready. Skips or fails the test if the programs are
   * missing.
   *
   * @param folder an empty directory for the server's state
   */
  public LocalApiServer(Path folder) {
    this.folder = folder;
    writeFiles();
    etcd = startEtcd();
    apiServer = startApiServer();
    try {
      awaitReady();
    } catch (RuntimeException | Error e) {
      close();
      throw e;
    }
  }

  public int port() {
    return port;
  }

  public String url() {
    return "https://127.0.0.1:" + port;
  }

  /** A kubeconfig with all permissions. */
  public Path kubeconfig() {
    return folder.resolve("admin.kubeconfig");
  }

  /** The text of a kubeconfig for the operator's ServiceAccount and a server at this URL. */
  public static String operatorKubeconfig(String url) {
    return kubeconfig(url, OPERATOR_TOKEN);
  }

  /** The file with the server's certificate and its CA. */
  public Path certificate() {
    return folder.resolve("certs/apiserver.crt");
  }

  /** Runs kubectl, which must succeed, and returns its output. */
  public String kubectl(String... args) {
    return run("", args).orFail();
  }

  /** Runs kubectl with this standard input. */
  public ProcessResult run(String input, String... args) {
    var command = new ArrayList<>(List.of(binaries.resolve("kubectl").toString()));
    command.addAll(List.of("--kubeconfig", kubeconfig().toString()));
    command.addAll(List.of(args));
    return ProcessResult.run(new ProcessBuilder(command), input);
  }

  /** Runs a shell script until a command fails. Its kubectl has all permissions. */
  public ProcessResult runScript(String script, Path directory) {
    var shell = new ProcessBuilder("bash", "-ec", script).directory(directory.toFile());
    shell.environment().put("KUBECONFIG", kubeconfig().toString());
    shell.environment().merge("PATH", binaries.toString(), (path, ours) -> ours + ":" + path);
    return ProcessResult.run(shell);
  }

  /** Starts a kube-controller-manager with these controllers. The caller closes it. */
  public LoggedProcess startControllers(String... names) {
    return LoggedProcess.start(
        folder.resolve("kube-controller-manager.log"),
        Map.of("GOGC", GOGC),
        List.of(
            binaries.resolve("kube-controller-manager").toString(),
            "--kubeconfig=" + kubeconfig(),
            "--leader-elect=false",
            "--secure-port=0",
            "--kube-api-qps=200",
            "--controllers=" + String.join(",", names)));
  }

  /** Starts a kube-scheduler. The caller closes it. */
  public LoggedProcess startScheduler() {
    return LoggedProcess.start(
        folder.resolve("kube-scheduler.log"),
        Map.of("GOGC", GOGC),
        List.of(
            binaries.resolve("kube-scheduler").toString(),
            "--kubeconfig=" + kubeconfig(),
            "--leader-elect=false",
            "--secure-port=0"));
  }

  /** Kills the API server, but not etcd. */
  public void kill() {
    apiServer.kill();
  }

  /** Starts the API server after {@link #kill}, and waits until it is ready. */
  public void startAgain() {
    apiServer = startApiServer();
    awaitReady();
  }

  @Override
  public void close() {
    apiServer.kill();
    etcd.kill();
  }

  private void awaitReady() {
    await("the API server is ready")
        .atMost(Duration.ofMinutes(2))
        .pollInterval(Duration.ofMillis(800))
        .until(this::isReady);
  }

  private boolean isReady() {
    if (!apiServer.isAlive()) {
      throw new AssertionError("the API server has exited: " + apiServer.output());
    }
    return run("", "get", "--raw=/readyz").exit() == 0
        && run("", "get", "--raw=/api/v1/namespaces/default").exit() == 0;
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
        withFlagsForEtcd(
            binaries.resolve("kube-apiserver").toString(),
            "--etcd-servers=http://127.0.0.1:" + etcdPort,
            "--bind-address=127.0.0.1",
            "--advertise-address=127.0.0.1",
            "--secure-port=" + port,
            "--service-cluster-ip-range=10.0.0.0/22,fd00:10::/112",
            "--authorization-mode=RBAC",
            "--token-auth-file=" + folder.resolve("tokens.csv"),
            "--service-account-issuer=https://kubernetes.default.svc",
            "--service-account-key-file=" + folder.resolve("sa.key"),
            "--service-account-signing-key-file=" + folder.resolve("sa.key"),
            "--endpoint-reconciler-type=none",
            "--enable-priority-and-fairness=false",
            "--cert-dir=" + folder.resolve("certs")));
  }

  /** Appends the flags that depend on the version of etcd. */
  private List<String> withFlagsForEtcd(String... words) {
    var flags = ProcessResult.run(Repository.path("testing/binaries/api-server-flags"), binaries);
    return Stream.concat(Stream.of(words), flags.orFail().lines()).toList();
  }

  private void writeFiles() {
    try {
      Files.writeString(
          folder.resolve("tokens.csv"),
          "%s,admin,admin,\"system:masters\"%n%s,%s,operator,\"system:serviceaccounts\"%n"
              .formatted(ADMIN_TOKEN, OPERATOR_TOKEN, OPERATOR));
      Files.writeString(kubeconfig(), kubeconfig(url(), ADMIN_TOKEN));
      var keys = KeyPairGenerator.getInstance("RSA");
      keys.initialize(2048);
      var key =
          Base64.getMimeEncoder().encodeToString(keys.generateKeyPair().getPrivate().getEncoded());
      Files.writeString(
          folder.resolve("sa.key"),
          "-----BEGIN PRIVATE KEY-----\n" + key + "\n-----END PRIVATE KEY-----\n");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("every Java runtime has RSA", e);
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
}
