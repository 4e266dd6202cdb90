package io.kserf.operator.healing.fence.redfish;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.kserf.operator.common.util.Listing;
import io.kserf.operator.kubernetes.apiserver.ApiServerErrors;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLHandshakeException;

/**
 * Reads and changes the power state of one system behind a BMC (DMTF DSP0266). It uses Basic
 * authentication, because BMCs run out of sessions. All methods block, and throw {@link
 * BmcException}. No text that the BMC sends is copied into a message, except simple identifiers.
 */
public final class RedfishClient implements AutoCloseable {
  public static final String ON = "On";
  public static final String OFF = "Off";

  private static final int MAX_BODY_BYTES = 1 << 20;

  /** A search by UUID reads every system, so larger chassis must name theirs. */
  private static final int MAX_SYSTEMS = 64;

  private static final ObjectMapper MAPPER = new ObjectMapper();

  private final String secretName;
  private final Map<String, String> secret;
  private final URI base;
  private final String authorization;
  private final Duration timeout;
  private final HttpClient http;

  /**
   * A system as it was read at one moment.
   *
   * @param path of its resource
   * @param powerState such as {@link #ON}, {@link #OFF} or {@code PoweringOff}; {@code unknown} if
   *     the BMC reports none
   * @param resetPath the target of its reset action
   */
  public record ComputerSystem(String path, String powerState, String resetPath) {
    public boolean is(String state) {
      return powerState.equalsIgnoreCase(state);
    }
  }

  /**
   * @param secret has the keys that {@code fence.methods.redfish.secretRef} describes
   * @param connectTimeout the timeout for a connection and its TLS handshake
   * @param timeout the timeout for each request, including its response body
   */
  public RedfishClient(
      String secretName, Map<String, String> secret, Duration connectTimeout, Duration timeout) {
    this.secretName = secretName;
    this.secret = secret;
    this.timeout = timeout;
    base = parseUrl(require("url"));
    var credentials = require("username") + ":" + require("password");
    authorization = "Basic " + Base64.getEncoder().encodeToString(credentials.getBytes(UTF_8));
    try {
      http =
          HttpClient.newBuilder()
              .sslContext(BmcTrust.context(secret))
              .version(HttpClient.Version.HTTP_1_1)
              .connectTimeout(connectTimeout)
              .executor(Thread::startVirtualThread)
              .build();
    } catch (GeneralSecurityException e) {
      throw BmcException.permanent(
          "tls.crt or ca.crt in Secret %s is not a PEM certificate", secretName);
    }
  }

  /**
   * Ignores a final line break, which {@code kubectl create secret --from-file} often brings along.
   */
  private String require(String key) {
    var value = secret.getOrDefault(key, "").replaceFirst("\\R$", "");
    if (value.isEmpty()) {
      throw BmcException.permanent("Secret %s has no key %s", secretName, key);
    }
    return value;
  }

  private URI parseUrl(String url) {
    try {
      var uri = URI.create(url);
      if ("https".equals(uri.getScheme())
          && uri.getHost() != null
          && uri.getUserInfo() == null
          && uri.getPath().matches("/?(redfish/v1/?)?")) {
        return uri;
      }
    } catch (IllegalArgumentException e) {
      // The exception's message would repeat the URL, which may contain a password.
    }
    throw BmcException.permanent(
        "url in Secret %s must have the form https://HOST[:PORT]", secretName);
  }

  /**
   * Finds the system that the Secret names, or otherwise the only one with this UUID.
   *
   * @param uuid the Node's {@code systemUUID}, which the Secret's key {@code uuid} overrides; empty
   *     if it has none
   */
  public ComputerSystem find(String uuid) {
    var paths = new ArrayList<String>();
    var collection =
        get(get("/redfish/v1/").at("/Systems/@odata.id").asText("/redfish/v1/Systems"));
    collection.path("Members").forEach(member -> paths.add(member.path("@odata.id").asText()));
    if (paths.isEmpty()) {
      throw BmcException.temporary("BMC %s lists no system", base.getAuthority());
    }
    var expected = secret.containsKey("uuid") ? require("uuid") : uuid;
    if (secret.containsKey("system")) {
      var named = require("system");
      var path =
          only(
              paths.stream()
                  .filter(candidate -> candidate.equals(named) || idOf(candidate).equals(named))
                  .toList(),
              "the ID in the key system",
              paths);
      // Many BMCs use the same ID, so the ID alone does not show that this is the right BMC.
      var reported = uuidOf(path);
      if (isUnique(expected) && isUnique(reported) && !isSame(expected, reported)) {
        throw BmcException.permanent(
            "the system of BMC %s has UUID %s, but the node has %s: correct url in Secret %s, or set its key uuid if this is the right machine",
            base.getAuthority(), identifier(reported), identifier(expected), secretName);
      }
      return read(path);
    }
    // A longer or paged list may hide a second system with the same UUID.
    boolean isSearchable =
        isUnique(expected)
            && paths.size() <= MAX_SYSTEMS
            && !collection.has("Members@odata.nextLink");
    return read(
        only(
            paths.stream().filter(path -> isSearchable && isSame(expected, uuidOf(path))).toList(),
            "the node's UUID",
            paths));
  }

  private String uuidOf(String path) {
    var system = get(path);
    if (system.isEmpty()) {
      throw BmcException.temporary(
          "BMC %s describes a system with an empty response", base.getAuthority());
    }
    return system.path("UUID").asText("");
  }

  private String only(List<String> matching, String criterion, List<String> all) {
    if (matching.size() != 1) {
      throw BmcException.permanent(
          "%d of the %d systems of BMC %s match %s: check url in Secret %s, or set its key system to one of: %s",
          matching.size(),
          all.size(),
          base.getAuthority(),
          criterion,
          secretName,
          Listing.ofFirst(5, all.stream().map(path -> identifier(idOf(path))).toList(), ", "));
    }
    return matching.getFirst();
  }

  private static String idOf(String path) {
    return path.replaceFirst("/$", "").replaceFirst(".*/", "");
  }

  private static String identifier(String text) {
    return text.matches("[-\\w.]{1,64}") ? text : "unknown";
  }

  /**
   * Firmware without a UUID reports only zeros or ones (SMBIOS 7.2.1), or a well-known placeholder.
   */
  private static boolean isUnique(String uuid) {
    return !uuid.toLowerCase(Locale.ROOT)
        .matches("[-0]*|[-f]*|03000200-0400-0500-0006-000700080009");
  }

  /** Depending on the firmware, the first three groups of a UUID are in either byte order. */
  private static boolean isSame(String uuid, String reported) {
    var swapped = uuid.replaceFirst("^(..)(..)(..)(..)-(..)(..)-(..)(..)-", "$4$3$2$1-$6$5-$8$7-");
    return reported.equalsIgnoreCase(uuid) || reported.equalsIgnoreCase(swapped);
  }

  public ComputerSystem read(String path) {
    var system = get(path);
    return new ComputerSystem(
        path,
        identifier(system.path("PowerState").asText().strip()),
        system
            .at("/Actions/#ComputerSystem.Reset/target")
            .asText(path.replaceFirst("/$", "") + "/Actions/ComputerSystem.Reset"));
  }

  /**
   * Requests a power state, and returns the HTTP status. The status proves nothing: BMCs accept
   * requests that they do not execute, and refuse requests for the state that they already have.
   *
   * @param state {@link #ON} or {@link #OFF}
   */
  public int request(ComputerSystem system, String state) {
    var body = "{\"ResetType\":\"%s\"}".formatted(state.equals(OFF) ? "ForceOff" : "On");
    return send(to(system.resetPath())
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(body)))
        .statusCode();
  }

  /**
   * Returns a missing node if the body is not JSON, as it may be during a change of the power
   * state.
   */
  private JsonNode get(String path) {
    var response = send(to(path));
    if (response.statusCode() / 100 == 3) {
      response = send(to(response.headers().firstValue("Location").orElse(path)));
    }
    if (response.statusCode() != HttpURLConnection.HTTP_OK) {
      throw BmcException.temporary(
          "BMC %s responds with status %d", base.getAuthority(), response.statusCode());
    }
    try {
      return MAPPER.readTree(response.body());
    } catch (IOException e) {
      return MissingNode.getInstance();
    }
  }

  /** The credentials are sent only to the BMC, wherever its links lead. */
  private HttpRequest.Builder to(String link) {
    try {
      var uri = base.resolve(link);
      if ("https".equals(uri.getScheme())
          && base.getHost().equalsIgnoreCase(uri.getHost())
          && portOf(base) == portOf(uri)) {
        return HttpRequest.newBuilder(uri)
            .header("Authorization", authorization)
            .header("Accept", "application/json")
            .header("OData-Version", "4.0");
      }
    } catch (IllegalArgumentException e) {
      // Reported below.
    }
    throw BmcException.permanent(
        "BMC %s has sent a link that is invalid or leads to another server", base.getAuthority());
  }

  private static int portOf(URI uri) {
    return uri.getPort() < 0 ? 443 : uri.getPort();
  }

  private HttpResponse<byte[]> send(HttpRequest.Builder request) {
    var bodies =
        HttpResponse.BodyHandlers.limiting(HttpResponse.BodyHandlers.ofByteArray(), MAX_BODY_BYTES);
    HttpResponse<byte[]> response;
    try {
      // Unlike the request's own timeout, this one also covers the body.
      response =
          http.sendAsync(request.build(), bodies).get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException e) {
      throw explain(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw BmcException.temporary("the operator is stopping");
    }
    if (response.statusCode() == HttpURLConnection.HTTP_UNAUTHORIZED
        || response.statusCode() == HttpURLConnection.HTTP_FORBIDDEN) {
      throw BmcException.permanent(
          "BMC %s refuses the user of Secret %s with status %d: check username, password and the user's role",
          base.getAuthority(), secretName, response.statusCode());
    }
    return response;
  }

  private BmcException explain(Exception failure) {
    var causes = ApiServerErrors.causes(failure);
    if (causes.stream().anyMatch(CertificateException.class::isInstance)) {
      return BmcException.permanent(
          "the certificate of BMC %s is not trusted: pin it as tls.crt in Secret %s, or add its CA as ca.crt",
          base.getAuthority(), secretName);
    }
    return causes.stream().anyMatch(SSLHandshakeException.class::isInstance)
        ? BmcException.temporary(
            "the TLS handshake with BMC %s has failed: if it supports only TLS 1.1 or RSA key exchange, which Java refuses, use the agent method",
            base.getAuthority())
        : BmcException.temporary(
            "BMC %s does not answer, which is no proof that the machine is off",
            base.getAuthority());
  }

  @Override
  public void close() {
    http.shutdownNow();
  }
}
