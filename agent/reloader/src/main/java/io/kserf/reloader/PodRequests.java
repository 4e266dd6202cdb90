package io.kserf.reloader;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kserf.rpc.protocol.ReloadRpc;
import io.kserf.rpc.protocol.ReloadRpc.Result;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SNIHostName;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;

/** Sends requests to pods. Each request has a new connection, and follows no redirect. */
final class PodRequests {
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(5);

  private PodRequests() {}

  private record Answer(int status, String beginning) {}

  /**
   * A request that may have arrived counts as failed unless it was accepted, because a repetition
   * could reload the pod twice.
   */
  static Result send(ReloadRpc.Http request) throws InterruptedException {
    try {
      var answer = exchange(request);
      if (answer.status() / 100 == 2) {
        return Result.SUCCEEDED;
      }
      var refusal = "the pod has answered with status " + answer.status();
      if (answer.beginning().isEmpty()) {
        return Result.failed(refusal);
      }
      return Result.failed(
          refusal
              + (request.showsAnswer()
                  ? ": " + answer.beginning()
                  : "; the answer is not shown, because it could quote a Secret"));
    } catch (ConnectException | HttpConnectTimeoutException e) {
      return Result.tryAgain(
          "the pod does not accept connections: check spec.reload.http.port, and that the server listens on the pod's IP address");
    } catch (SSLHandshakeException | GeneralSecurityException e) {
      return Result.tryAgain("TLS has failed, so check spec.reload.http.tls: " + e.getMessage());
    } catch (IllegalArgumentException e) {
      // The exception's message would quote the header's value.
      return Result.tryAgain(
          "the request is invalid: check spec.reload.http.header, its Secret, and the server name");
    } catch (HttpTimeoutException e) {
      return Result.failed("the pod has not answered within spec.reload.http.timeout");
    } catch (IOException e) {
      return Result.failed(
          "the pod has closed the connection, or has not answered in the expected protocol");
    }
  }

  /**
   * Runs a probe as the kubelet does: certificates are not verified, and a redirect is a success.
   */
  static Result probe(URI url) throws InterruptedException {
    try {
      if (url.getScheme().equals("tcp")) {
        try (var socket = new Socket()) {
          socket.connect(
              new InetSocketAddress(url.getHost(), url.getPort()), (int) PROBE_TIMEOUT.toMillis());
          return Result.SUCCEEDED;
        }
      }
      var headers = Map.of("Accept", "*/*", "User-Agent", "kube-probe/kserf");
      int status =
          exchange(
                  new ReloadRpc.Http(
                      "GET",
                      url.toString(),
                      headers,
                      "",
                      new ReloadRpc.Tls("", "", true),
                      PROBE_TIMEOUT,
                      false))
              .status();
      return status < HttpURLConnection.HTTP_BAD_REQUEST
          ? Result.SUCCEEDED
          : Result.tryAgain("the readiness probe fails with status " + status);
    } catch (IOException | GeneralSecurityException e) {
      return Result.tryAgain("the pod does not answer on port " + url.getPort());
    }
  }

  private static Answer exchange(ReloadRpc.Http http)
      throws IOException, GeneralSecurityException, InterruptedException {
    var request =
        HttpRequest.newBuilder(URI.create(http.url()))
            .method(http.method(), HttpRequest.BodyPublishers.ofString(http.body()))
            .header("User-Agent", "kserf")
            .timeout(http.timeout());
    http.headers().forEach(request::setHeader);
    var client = newClient(http);
    try {
      var response = client.send(request.build(), HttpResponse.BodyHandlers.ofInputStream());
      return new Answer(response.statusCode(), beginningOf(response.body()));
    } finally {
      client.shutdownNow();
    }
  }

  /** The stream has no read timeout. Closing it releases the thread that reads. */
  private static String beginningOf(InputStream body) throws InterruptedException {
    try (body) {
      var read = new FutureTask<>(() -> body.readNBytes(ReloadRpc.MAX_MESSAGE_LENGTH));
      Thread.startVirtualThread(read);
      return new String(read.get(1, TimeUnit.SECONDS), UTF_8).replaceAll("[\\p{C} ]+", " ").strip();
    } catch (IOException | ExecutionException | TimeoutException e) {
      return "";
    }
  }

  private static HttpClient newClient(ReloadRpc.Http http)
      throws IOException, GeneralSecurityException {
    var context = SSLContext.getInstance("TLS");
    context.init(
        null,
        http.url().startsWith("https:") ? trustManagers(http.tls()) : new TrustManager[0],
        null);
    var parameters = new SSLParameters();
    if (!http.tls().serverName().isEmpty()) {
      parameters.setServerNames(List.of(new SNIHostName(http.tls().serverName())));
    }
    return HttpClient.newBuilder()
        .version(HttpClient.Version.HTTP_1_1)
        .proxy(HttpClient.Builder.NO_PROXY)
        .sslContext(context)
        .sslParameters(parameters)
        .executor(Thread::startVirtualThread)
        .build();
  }

  private static TrustManager[] trustManagers(ReloadRpc.Tls tls)
      throws IOException, GeneralSecurityException {
    if (tls.skipsVerification()) {
      return new TrustManager[] {new TrustAnyServer()};
    }
    KeyStore authorities = null;
    if (!tls.authorities().isEmpty()) {
      authorities = KeyStore.getInstance(KeyStore.getDefaultType());
      authorities.load(null, null);
      var pem = new ByteArrayInputStream(tls.authorities().getBytes(UTF_8));
      for (var certificate : CertificateFactory.getInstance("X.509").generateCertificates(pem)) {
        authorities.setCertificateEntry("authority-" + authorities.size(), certificate);
      }
    }
    var factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    factory.init(authorities);
    return factory.getTrustManagers();
  }

  /** For readiness probes and {@code insecureSkipVerify}. */
  private static final class TrustAnyServer extends X509ExtendedTrustManager {
    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) {}

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) {}

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }
}
