package io.kserf.node.address;

import static java.util.Objects.requireNonNull;
import static java.util.concurrent.CompletableFuture.supplyAsync;

import io.kserf.serf.SerfException;
import io.kserf.swim.membership.JoinTarget;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The result of resolving the addresses to join.
 *
 * @param targets every address of every resolved host, in the given order
 * @param failures Serf's error message for each host that could not be resolved
 */
public record ResolvedSeeds(List<JoinTarget> targets, List<String> failures) {

  /** The same time that a member has to respond to a join. */
  private static final Duration RESOLVE_TIMEOUT = Duration.ofSeconds(10);

  /**
   * Parses {@code [name/]host[:port]} strings and resolves them concurrently with the system
   * resolver. If a name server does not respond, this blocks for up to 30 seconds, or for 10
   * seconds if at least one name has been resolved by then.
   *
   * @throws SerfException if the thread is interrupted
   */
  public static ResolvedSeeds resolve(Collection<String> texts, int defaultPort) {
    var targets = new ArrayList<JoinTarget>();
    var failures = new ArrayList<String>();
    for (ResolvedSeeds addresses : resolveEach(texts, defaultPort)) {
      targets.addAll(addresses.targets);
      failures.addAll(addresses.failures);
    }
    return new ResolvedSeeds(targets, failures);
  }

  /** Like {@link #resolve}, but returns one result per string, in the same order. */
  public static List<ResolvedSeeds> resolveEach(Collection<String> texts, int defaultPort) {
    var lookUps = new HashMap<String, CompletableFuture<ResolvedSeeds>>();
    for (String text : texts) {
      lookUps.put(
          text, supplyAsync(() -> resolveOne(text, defaultPort), Thread::startVirtualThread));
    }
    var all = CompletableFuture.allOf(lookUps.values().toArray(CompletableFuture<?>[]::new));
    try {
      try {
        all.get(RESOLVE_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
      } catch (TimeoutException e) {
        if (lookUps.values().stream().noneMatch(l -> l.isDone() && l.join().failures.isEmpty())) {
          all.get();
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new SerfException("interrupted while resolving host names", e);
    } catch (ExecutionException e) {
      throw new IllegalStateException("broken invariant: a lookup returns its failure", e);
    }
    return texts.stream()
        .map(
            text ->
                requireNonNull(lookUps.get(text))
                    .getNow(failed(text, "the name server has not answered yet")))
        .toList();
  }

  private static ResolvedSeeds resolveOne(String text, int defaultPort) {
    try {
      var hostPort = hostPort(text, defaultPort);
      String name = text.substring(0, Math.max(0, text.indexOf('/')));
      List<JoinTarget> targets =
          lookUp(hostPort.host()).stream()
              .map(ip -> new JoinTarget(name, SocketAddresses.toAddress(ip, hostPort.port())))
              .toList();
      return new ResolvedSeeds(targets, List.of());
    } catch (SerfException e) {
      return failed(text, String.valueOf(e.getMessage()));
    }
  }

  private static ResolvedSeeds failed(String text, String reason) {
    return new ResolvedSeeds(
        List.of(), List.of("failed to resolve %s: %s".formatted(text, reason)));
  }

  /**
   * Checks the syntax of an address without resolving it.
   *
   * @throws SerfException if the address is malformed
   */
  public static void requireWellFormed(String text) {
    hostPort(text, HostPort.DEFAULT_PORT);
  }

  private static HostPort hostPort(String text, int defaultPort) {
    int slash = text.indexOf('/');
    if (slash == 0) {
      throw new SerfException("empty node name provided");
    }
    return HostPort.parse("join address", text.substring(slash + 1), defaultPort);
  }

  private static List<InetAddress> lookUp(String host) {
    try {
      return List.of(InetAddress.getAllByName(host));
    } catch (UnknownHostException e) {
      throw new SerfException("lookup %s: %s".formatted(host, reason(e)), e);
    }
  }

  /** Distinguishes a name that does not exist from a name server that does not respond. */
  private static String reason(UnknownHostException e) {
    return String.valueOf(e.getMessage()).contains("Temporary failure")
        ? "temporary failure in name resolution (can this host reach its name server?)"
        : "no such host (is the name right, and does DNS work here?)";
  }
}
