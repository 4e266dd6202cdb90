package io.kserf.operator.kube;

import io.fabric8.kubernetes.client.http.AsyncBody;
import io.fabric8.kubernetes.client.http.BasicBuilder;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import io.fabric8.kubernetes.client.http.Interceptor;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Cuts a client off from the API server for good, as if its process had died: after a number of
 * write requests for one kind, or by {@link #cut}. Thread-safe.
 */
public final class ConnectionCutter implements Interceptor {
  private final String part;
  private final int limit;
  private final AtomicInteger sent = new AtomicInteger();
  private final AtomicInteger answered = new AtomicInteger();
  private volatile boolean isCut;

  /**
   * @param part a substring of the paths whose requests count
   * @param limit the number of requests after which the connection is cut
   */
  public ConnectionCutter(String part, int limit) {
    this.part = part;
    this.limit = limit;
  }

  /** Cuts only when {@link #cut} is called. */
  public static ConnectionCutter manual() {
    return new ConnectionCutter("", Integer.MAX_VALUE);
  }

  public void cut() {
    isCut = true;
  }

  public boolean isCut() {
    return isCut;
  }

  /**
   * Whether it has cut, or is about to: the last request was sent, and the API server may have
   * executed it.
   */
  public boolean cuts() {
    return isCut || sent.get() >= limit;
  }

  @Override
  public void before(BasicBuilder builder, HttpRequest request, RequestTags tags) {
    throwIfCut();
    if (counts(request)) {
      sent.incrementAndGet();
    }
  }

  @Override
  public void after(
      HttpRequest request, HttpResponse<?> response, AsyncBody.Consumer<List<ByteBuffer>> body) {
    if (counts(request) && answered.incrementAndGet() >= limit) {
      isCut = true;
    }
    throwIfCut();
  }

  private void throwIfCut() {
    if (isCut) {
      throw new IllegalStateException("the operator is dead");
    }
  }

  private boolean counts(HttpRequest request) {
    return !request.method().equals("GET") && request.uri().getPath().contains(part);
  }
}
