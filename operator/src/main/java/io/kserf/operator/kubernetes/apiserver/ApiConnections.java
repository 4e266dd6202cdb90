package io.kserf.operator.kubernetes.apiserver;

import io.fabric8.kubernetes.client.http.HttpClient;
import io.fabric8.kubernetes.client.vertx.VertxHttpClientBuilder;
import io.netty.channel.ConnectTimeoutException;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.quarkus.runtime.annotations.RegisterForProxy;
import io.quarkus.runtime.annotations.RegisterForReflection;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.http.UpgradeRejectedException;
import io.vertx.core.http.WebSocket;
import io.vertx.core.http.WebSocketConnectOptions;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The connections of Kubernetes clients to the API servers. Thread-safe.
 *
 * <p>A Service or a load balancer spreads the connections over all API servers, and a machine that
 * loses power closes none of them. The client cannot tell which server is behind a connection. So:
 *
 * <ul>
 *   <li>{@link #dropAll} closes every connection. Watches resume where they were.
 *   <li>A connection on which nothing arrives for {@link #SILENCE} is closed.
 *   <li>A new connection that is not accepted in time is tried again, because the address of a dead
 *       server stays in use for up to 25 s. No request was sent on it yet, so this is always safe.
 *   <li>A watch is tried again if the server is still filling its cache. If the first watch of an
 *       informer failed, the SDK's start would stall for two minutes: the informer then waits for
 *       its event handler, which waits for a lock that the starting event source holds.
 * </ul>
 *
 * <p>fabric8 has no setting for any of this and does not expose its Vert.x client, so that client
 * is wrapped in a proxy.
 */
@RegisterForProxy(targets = Vertx.class)
@RegisterForReflection(
    targets = {Vertx.class, io.vertx.core.http.HttpClient.class},
    registerFullHierarchy = false)
public final class ApiConnections implements HttpClient.Factory {
  /** A healthy watch receives a bookmark every 60 s. */
  public static final Duration SILENCE = Duration.ofSeconds(75);

  private static final Logger LOG = LoggerFactory.getLogger(ApiConnections.class);
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(1);
  private static final Duration BUSY_PAUSE = Duration.ofSeconds(1);
  private static final int CONNECT_ATTEMPTS = 6;

  /**
   * For this long after connections were dropped, new connections may still be routed to a dead
   * server.
   */
  private static final Duration FAILOVER_PERIOD = Duration.ofSeconds(30);

  /**
   * During a failover, a request waits this long for a connection before it requests another one. A
   * connection that was only slow is not wasted: it joins the pool.
   */
  private static final Duration FAILOVER_CONNECT_TIMEOUT = Duration.ofMillis(250);

  private final Vertx vertx;
  private final Duration silence;
  private final Set<Pool> pools = ConcurrentHashMap.newKeySet();
  private volatile long failoverEndsAt = System.nanoTime();

  /**
   * @param silence how long a connection may be idle before it is closed, in whole seconds
   */
  public ApiConnections(Vertx vertx, Duration silence) {
    this.vertx = vertx;
    this.silence = silence;
  }

  @Override
  public HttpClient.Builder newBuilder() {
    return new VertxHttpClientBuilder<>(
        this,
        proxy(
            Vertx.class,
            (_, method, arguments) ->
                method.getName().equals("createHttpClient")
                    ? proxy(
                        io.vertx.core.http.HttpClient.class,
                        new Pool((HttpClientOptions) arguments[0]))
                    : forward(vertx, method, arguments)));
  }

  /**
   * Closes all connections, which fails any pending requests. Does not block.
   *
   * @param cause the reason to log
   */
  public void dropAll(String cause) {
    LOG.info("reconnecting to the API server, because {}", cause);
    failoverEndsAt = System.nanoTime() + FAILOVER_PERIOD.toNanos();
    pools.forEach(Pool::replace);
  }

  /**
   * Drops all connections after a small request has timed out, unless they were dropped recently.
   * If the API server is merely overloaded, new connections add to its load.
   */
  public void onTimeout() {
    if (!isFailingOver()) {
      dropAll("a request timed out");
    }
  }

  private boolean isFailingOver() {
    return System.nanoTime() - failoverEndsAt < 0;
  }

  /** The connections of one Kubernetes client. It stands in for a Vert.x client. */
  @RegisterForProxy(targets = io.vertx.core.http.HttpClient.class)
  private final class Pool implements InvocationHandler {
    private final HttpClientOptions options;
    private io.vertx.core.http.HttpClient client; // guarded by this

    Pool(HttpClientOptions options) {
      this.options =
          options
              .setConnectTimeout((int) CONNECT_TIMEOUT.toMillis())
              .setReadIdleTimeout((int) silence.toSeconds())
              // A dead server never confirms that a watch is closed. The default is 10 s.
              .setWebSocketClosingTimeout(1);
      client = vertx.createHttpClient(options);
      pools.add(this);
    }

    synchronized void replace() {
      if (pools.contains(this)) {
        var _ = client.close();
        client = vertx.createHttpClient(options);
      }
    }

    @Override
    public synchronized Object invoke(Object proxy, Method method, Object[] arguments)
        throws Throwable {
      return switch (method.getName()) {
        case "request" -> request((RequestOptions) arguments[0], 1);
        case "webSocket" -> watch((WebSocketConnectOptions) arguments[0], 1);
        case "close" -> {
          pools.remove(this);
          yield client.close();
        }
        default -> forward(client, method, arguments);
      };
    }

    private synchronized Future<HttpClientRequest> request(RequestOptions request, int attempt) {
      var used = client;
      boolean isHurried = isFailingOver() && attempt < CONNECT_ATTEMPTS;
      return used.request(
              isHurried
                  ? new RequestOptions(request)
                      .setConnectTimeout(FAILOVER_CONNECT_TIMEOUT.toMillis())
                  : request)
          .recover(
              failure ->
                  (isHurried && failure instanceof TimeoutException)
                          || shouldRetry(used, failure, attempt)
                      ? request(request, attempt + 1)
                      : Future.failedFuture(failure));
    }

    @SuppressWarnings("deprecation") // fabric8 opens its watches with this method.
    private synchronized Future<WebSocket> watch(WebSocketConnectOptions request, int attempt) {
      var used = client;
      return used.webSocket(request)
          .recover(
              failure -> {
                if (shouldRetry(used, failure, attempt)) {
                  return watch(request, attempt + 1);
                }
                return isBusy(failure) && attempt < CONNECT_ATTEMPTS
                    ? vertx.timer(BUSY_PAUSE.toMillis()).compose(_ -> watch(request, attempt + 1))
                    : Future.failedFuture(failure);
              });
    }

    private synchronized boolean shouldRetry(Object used, Throwable failure, int attempt) {
      boolean wasDropped = !used.equals(client);
      return attempt < CONNECT_ATTEMPTS
          && (wasDropped || failure instanceof ConnectTimeoutException);
    }
  }

  private static boolean isBusy(Throwable failure) {
    return failure instanceof UpgradeRejectedException refusal
        && refusal.getStatus() == HttpResponseStatus.TOO_MANY_REQUESTS.code();
  }

  private static <T> T proxy(Class<T> type, InvocationHandler handler) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }

  private static Object forward(Object target, Method method, Object[] arguments) throws Throwable {
    try {
      return method.invoke(target, arguments);
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }
}
