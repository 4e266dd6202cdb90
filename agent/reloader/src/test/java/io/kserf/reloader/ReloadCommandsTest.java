package io.kserf.reloader;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.binaries.Patience;
import io.kserf.privileged.KubeletDirectory;
import io.kserf.rpc.protocol.ReloadRpc;
import io.kserf.rpc.protocol.ReloadRpc.Outcome;
import io.kserf.rpc.protocol.ReloadRpc.Result;
import io.kserf.rpc.protocol.ReloadRpc.Target;
import io.kserf.rpc.protocol.RpcRequest;
import io.kserf.rpc.tls.TestAuthority;
import io.kserf.rpc.tls.TlsServer;
import io.kserf.webhook.FakePod;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReloadCommandsTest {
  private static final Target TARGET =
      new Target("uid", List.of(new ReloadRpc.Volume("secret", "config", List.of())), List.of());
  private static final ReloadRpc.Tls NO_TLS = new ReloadRpc.Tls("", "", false);

  private final FakePod pod = new FakePod();
  private String url = "http://127.0.0.1:" + pod.port() + "/";
  private ReloadCommands commands;
  private ReloadRpc.Report report;
  @TempDir Path pods;

  @BeforeEach
  void start() throws Exception {
    commands = new ReloadCommands(pods, pods, _ -> {});
    swap();
    report = watch("");
  }

  @AfterEach
  void stop() throws IOException {
    commands.close();
    pod.close();
  }

  private void swap() {
    new KubeletDirectory(pods).write("uid", "secret", Map.of("key", "value"));
  }

  private ReloadRpc.Report watch(String known) throws InterruptedException {
    return (ReloadRpc.Report) commands.execute(new RpcRequest.WatchVolumes(List.of(TARGET), known));
  }

  private ReloadRpc.Http request(ReloadRpc.Tls tls, boolean showsAnswer) {
    return new ReloadRpc.Http("POST", url, Map.of(), "", tls, Patience.DEADLINE, showsAnswer);
  }

  private Outcome reload(String files, String settings) throws InterruptedException {
    var request =
        new RpcRequest.ReloadPod(
            "shop/web",
            TARGET,
            report.snapshots().getFirst().version(),
            files,
            settings,
            request(NO_TLS, true));
    return ((Result) commands.execute(request)).outcome();
  }

  @Test
  void aWatchWaitsForTheNextSwap() throws Exception {
    var next = new FutureTask<>(() -> watch(report.version()));
    var thread = Thread.startVirtualThread(next);
    await().until(() -> thread.getState() == Thread.State.TIMED_WAITING);

    swap();

    assertThat(next.get().version()).isNotEqualTo(report.version());
  }

  @Test
  void aRepeatedRequestTellsThePodAgainOnlyAfterAFailureAndWithOtherSettings() throws Exception {
    pod.responds(503, "");
    assertThat(List.of(reload("v1", "a"), reload("v1", "a"))).containsOnly(Outcome.FAILED);
    pod.responds(200, "");
    assertThat(List.of(reload("v1", "b"), reload("v1", "c"))).containsOnly(Outcome.SUCCEEDED);

    assertThat(pod.requests()).hasSize(2);
  }

  @Test
  void filesThatTheOperatorHasNotSeenAreNotReloaded() throws Exception {
    swap();

    assertThat(reload("v1", "a")).isEqualTo(Outcome.TRY_AGAIN);
    assertThat(pod.requests()).isEmpty();
  }

  @Test
  void aClosedPortIsNoRefusal() throws Exception {
    url = "http://127.0.0.1:1/";

    assertThat(reload("v1", "a")).isEqualTo(Outcome.TRY_AGAIN);
  }

  @Test
  void anAnswerIsQuotedInOneLineIfThatIsAllowed() throws Exception {
    pod.responds(500, "invalid\n  password" + "x".repeat(10_000));

    assertThat(PodRequests.send(request(NO_TLS, true)).message())
        .contains("500: invalid password")
        .hasSize(ReloadRpc.MAX_MESSAGE_LENGTH);
    assertThat(PodRequests.send(request(NO_TLS, false)).message())
        .contains("500")
        .doesNotContain("password");
  }

  @ParameterizedTest
  @CsvSource({"200, SUCCEEDED", "302, SUCCEEDED", "503, TRY_AGAIN"})
  void theCheckRunsTheReadinessProbe(int status, Outcome expected) throws Exception {
    pod.responds(status, "");

    assertThat(
            ((Result) commands.execute(new RpcRequest.CheckPod("shop/web", "uid", url))).outcome())
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "true, web.shop, false, SUCCEEDED",
    "true, other.shop, false, TRY_AGAIN",
    "true, '', false, TRY_AGAIN",
    "false, web.shop, false, TRY_AGAIN",
    "false, '', true, SUCCEEDED"
  })
  void theCertificateIsVerifiedUnlessTheUserSkipsThat(
      boolean isTrusted, String name, boolean skips, Outcome expected) throws Exception {
    var authority = new TestAuthority("shop");
    var tls = TlsServer.load(authority.issue("web.shop").serverIn(pods), _ -> {});
    var trusted = isTrusted ? Files.readString(authority.certificateIn(pods)) : "";
    try (var listener = new ServerSocket(0, 0, InetAddress.ofLiteral("127.0.0.1"))) {
      Thread.startVirtualThread(
          new FutureTask<>(
              () -> {
                try (var socket = listener.accept()) {
                  var secured = tls.handshake(socket);
                  var _ = secured.getInputStream().read();
                  secured
                      .getOutputStream()
                      .write("HTTP/1.1 204 No Content\r\n\r\n".getBytes(UTF_8));
                  return secured.getInputStream().readAllBytes();
                }
              }));
      url = "https://127.0.0.1:" + listener.getLocalPort();

      assertThat(PodRequests.send(request(new ReloadRpc.Tls(trusted, name, skips), true)).outcome())
          .isEqualTo(expected);
    }
  }
}
