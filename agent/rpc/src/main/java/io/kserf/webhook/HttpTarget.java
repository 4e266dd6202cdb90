package io.kserf.webhook;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.net.http.HttpRequest;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Requests to hosts with an underscore in their name. Docker gives services such names, and
 * resolvers and other clients accept them; but {@link URI} finds no host in {@code
 * http://hook_sink:8080/}, and the JDK's HTTP client refuses it.
 *
 * <p>Call one of these methods before the process makes its first HTTP client: that reads once
 * whether a request may set the header {@code Host}.
 */
public final class HttpTarget {
  private static final Pattern AUTHORITY = Pattern.compile("([A-Za-z0-9._-]+)(:[0-9]{0,5})?");

  static {
    System.setProperty("jdk.httpclient.allowRestrictedHeaders", "host");
  }

  private HttpTarget() {}

  /** The host of a URL; empty if it has none. */
  public static Optional<String> host(URI uri) {
    if (uri.getHost() != null) {
      return Optional.of(uri.getHost());
    }
    return Optional.ofNullable(uri.getRawAuthority())
        .map(AUTHORITY::matcher)
        .filter(Matcher::matches)
        .map(authority -> authority.group(1));
  }

  /**
   * Begins a request. A host with an underscore is resolved here, which blocks, and sent in the
   * header {@code Host}. Over TLS the client must expect its name, see {@link
   * io.kserf.rpc.tls.ClientTls#withServerName}.
   *
   * @throws IllegalArgumentException if this is no URL of HTTP with a host
   * @throws UnknownHostException if the host cannot be resolved
   */
  public static HttpRequest.Builder request(URI uri) throws UnknownHostException {
    Optional<String> host = host(uri);
    if (uri.getHost() != null || host.isEmpty()) {
      return HttpRequest.newBuilder(uri);
    }
    InetAddress ip = InetAddress.getByName(host.get());
    String literal = ip.getHostAddress();
    String dialled =
        "%s://%s%s%s%s"
            .formatted(
                uri.getScheme(),
                ip instanceof Inet6Address ? "[" + literal + "]" : literal,
                uri.getRawAuthority().substring(host.get().length()),
                uri.getRawPath(),
                uri.getRawQuery() == null ? "" : "?" + uri.getRawQuery());
    return HttpRequest.newBuilder(URI.create(dialled)).header("Host", uri.getRawAuthority());
  }
}
