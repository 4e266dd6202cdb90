package io.kserf.node.address;

import io.kserf.node.loop.EngineEventLoop;
import io.kserf.serf.membership.SeedResolver;
import io.kserf.swim.Log;
import io.kserf.swim.Log.Level;
import io.kserf.swim.membership.JoinTarget;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Resolves the configured seeds. Each lookup queries the system resolver again, on a separate
 * thread because it may be slow. If a seed cannot be resolved, its last known addresses are used.
 */
public final class DnsSeedResolver implements SeedResolver {
  private final List<String> seeds;
  private final int defaultPort;
  private final EngineEventLoop loop;
  private final Log log;

  // Lookups never overlap, because the engine waits for each result.
  private final Map<String, List<JoinTarget>> lastTargets = new HashMap<>();
  private final Set<String> unresolved = new HashSet<>();

  public DnsSeedResolver(List<String> seeds, int defaultPort, EngineEventLoop loop, Log log) {
    this.seeds = List.copyOf(seeds);
    this.defaultPort = defaultPort;
    this.loop = loop;
    this.log = log;
  }

  @Override
  public void lookUp(Consumer<List<JoinTarget>> found) {
    CompletableFuture.supplyAsync(this::resolve, Thread::startVirtualThread)
        .exceptionally(this::logFailure)
        .thenAccept(targets -> loop.post(() -> found.accept(targets)));
  }

  /** The engine needs a result even after an error, or it would never try its seeds again. */
  private List<JoinTarget> logFailure(Throwable e) {
    log.log(Level.ERR, () -> "kserf: internal error while resolving seeds: " + e.getCause());
    return List.of();
  }

  private List<JoinTarget> resolve() {
    var targets = new ArrayList<JoinTarget>();
    List<ResolvedSeeds> resolved = ResolvedSeeds.resolveEach(seeds, defaultPort);
    for (int i = 0; i < seeds.size(); i++) {
      String seed = seeds.get(i);
      ResolvedSeeds addresses = resolved.get(i);
      if (addresses.failures().isEmpty()) {
        lastTargets.put(seed, addresses.targets());
        unresolved.remove(seed);
      } else {
        // Repeated failures are logged at DEBUG.
        Level level = unresolved.add(seed) ? Level.WARN : Level.DEBUG;
        log.log(level, () -> "kserf: seed: " + addresses.failures().getFirst());
      }
      targets.addAll(lastTargets.getOrDefault(seed, List.of()));
    }
    return targets;
  }
}
