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
 * Builds HTTP requests, including those to hosts with an underscore in their name. Docker gives
 * services such names, and resolvers and other clients accept them. However, {@link URI} finds no
 * host in {@code http://hook_sink:8080/}, so the JDK's HTTP client rejects the URL.
 *
 * <p>Call one of these methods before the process creates its first HTTP client, because the JDK
 * decides only once whether requests may set the {@code Host} header.
 */
public final class HttpTarget {
  private static final Pattern AUTHORITY = Pattern.compile("([A-Za-z0-9._-]+)(:[0-9]{0,5})?");

  private HttpTarget() {}

  /** Returns the host of a URL, if it has one. */
  public static Optional<String> host(URI uri) {
    System.setProperty("jdk.httpclient.allowRestrictedHeaders", "host");
    if (uri.getHost() != null) {
      return Optional.of(uri.getHost());
    }
    return Optional.ofNullable(uri.getRawAuthority())
        .map(AUTHORITY::matcher)
        .filter(Matcher::matches)
        .map(authority -> authority.group(1));
  }

  /**
   * Starts building a request. If the host has an underscore, this method blocks to resolve it, and
   * puts the name in the {@code Host} header. With TLS, the client must then be told to expect that
   * name; see {@link io.kserf.rpc.tls.ClientTls#withServerName}.
   *
   * @throws IllegalArgumentException if the URI is not an HTTP URL with a host
   * @throws UnknownHostException if the host cannot be resolved
   */
  public static HttpRequest.Builder request(URI uri) throws UnknownHostException {
    Optional<String> host = host(uri);
    if (uri.getHost() != null || host.isEmpty()) {
      return HttpRequest.newBuilder(uri);
    }
    InetAddress ip = InetAddress.getByName(host.get());
    String literal = ip.getHostAddress();
    String dialed =
        "%s://%s%s%s%s"
            .formatted(
                uri.getScheme(),
                ip instanceof Inet6Address ? "[" + literal + "]" : literal,
                uri.getRawAuthority().substring(host.get().length()),
                uri.getRawPath(),
                uri.getRawQuery() == null ? "" : "?" + uri.getRawQuery());
    return HttpRequest.newBuilder(URI.create(dialed)).header("Host", uri.getRawAuthority());
  }
}
