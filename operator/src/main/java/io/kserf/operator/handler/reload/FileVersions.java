package io.kserf.operator.handler.reload;

import io.kserf.operator.common.util.Digest;
import io.kserf.rpc.protocol.ReloadRpc.Snapshot;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Derives the {@link PodFiles} from the reloaders' snapshots. Not thread-safe.
 *
 * <p>The link of a plain volume is swapped exactly when its ConfigMaps or Secrets have changed, so
 * the link is the version. A <em>mixed</em> volume also holds a token or fields of the pod, and the
 * kubelet rewrites all its files when any of them changes. Nothing on the node shows the cause. So
 * after each swap, the volume's ConfigMaps and Secrets are read from the API server, and their
 * digest is the version. No other volume needs a read of a Secret.
 */
final class FileVersions {
  private final Function<Source, Source.Content> reader;
  private final InstantSource clock;
  private final Map<Source, Read> reads = new HashMap<>();
  private final Map<String, Known> byPod = new HashMap<>();

  private record Read(Instant time, Source.Content content) {}

  /**
   * @param contents of the mixed volumes, as they were read after their links became {@code
   *     mixedLinks}
   */
  private record Known(String mixedLinks, List<Source.Content> contents, PodFiles files) {}

  /**
   * @param reader may block or throw
   */
  FileVersions(Function<Source, Source.Content> reader, InstantSource clock) {
    this.reader = reader;
    this.clock = clock;
  }

  PodFiles of(ReloadablePod pod, Snapshot snapshot, Instant receivedAt) {
    var known = byPod.get(pod.uid());
    var mixed = snapshot.mixed();
    var contents =
        known != null && known.mixedLinks().equals(mixed.version())
            ? known.contents()
            : pod.mounts().mixedSources().stream()
                .map(source -> readAfter(receivedAt, source))
                .toList();
    var layout = Digest.of(snapshot.layout());
    var version =
        Digest.of(
            snapshot.plain().version(),
            layout,
            contents.stream().map(Source.Content::digest).collect(Collectors.joining(",")));
    var same = known != null && known.files().version().equals(version) ? known.files() : null;
    var arrivedAt =
        same != null
            ? same.arrivedAt()
            : receivedAt.minus(Collections.min(List.of(snapshot.plain().age(), mixed.age())));
    // A swap for a token or an annotation can hide the start before the operator has recorded it.
    boolean isMixedFromStart =
        mixed.isFromStart()
            || (same != null && same.isFromStart() && isUnchangedSince(arrivedAt, contents))
            || (pod.lastReload().isEmpty() && isUnchangedSince(pod.createdAt(), contents));
    var files =
        new PodFiles(
            version,
            layout,
            arrivedAt,
            snapshot.plain().isFromStart() && isMixedFromStart,
            !contents.isEmpty(),
            snapshot.version(),
            snapshot.secretLinks());
    byPod.put(pod.uid(), new Known(mixed.version(), contents, files));
    return files;
  }

  private static boolean isUnchangedSince(Instant time, List<Source.Content> contents) {
    return contents.stream().noneMatch(content -> content.modifiedAt().isAfter(time));
  }

  private Source.Content readAfter(Instant time, Source source) {
    var read = reads.get(source);
    if (read == null || read.time().isBefore(time)) {
      read = new Read(clock.instant(), reader.apply(source));
      reads.put(source, read);
    }
    return read.content();
  }

  /** Forgets all other pods. */
  void retain(Set<String> uids) {
    byPod.keySet().retainAll(uids);
  }
}
