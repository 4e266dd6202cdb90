package io.kserf.reloader;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.kserf.rpc.protocol.ReloadRpc;
import io.kserf.rpc.protocol.ReloadRpc.Links;
import io.kserf.rpc.protocol.ReloadRpc.Snapshot;
import io.kserf.rpc.protocol.ReloadRpc.Target;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * Reads the state of volumes from the kubelet's directory. When the content of a volume has
 * changed, the kubelet writes all its files into a new directory, and then points the link {@code
 * ..data} at that directory. This class reads links, names, sizes and times. <b>It never opens a
 * file.</b> Thread-safe.
 */
final class PodVolumes {
  static final String LINK = "..data";

  private static final Pattern NAME = Pattern.compile("[a-z0-9][-a-z0-9]*");
  private static final int ATTEMPTS = 3;
  private static final int MAX_CACHED_LAYOUTS = 4096;

  private final Path pods;
  private final InstantSource clock;

  /** By a link's target, whose files never change. */
  private final Map<Path, String> layouts = new ConcurrentHashMap<>();

  private record Link(Path target, Instant time) {}

  PodVolumes(Path pods, InstantSource clock) {
    this.pods = pods;
    this.clock = clock;
  }

  boolean hasPod(String uid) {
    return Files.isDirectory(pods.resolve(checked(uid)));
  }

  Path directoryOf(Target target, ReloadRpc.Volume volume) {
    return pods.resolve(
        checked(target.podUid()),
        "volumes",
        "kubernetes.io~" + checked(volume.kind()),
        checked(volume.name()));
  }

  private static String checked(String name) {
    if (!NAME.matcher(name).matches()) {
      throw new IllegalArgumentException("the request has an invalid name");
    }
    return name;
  }

  /** A read fails if the kubelet removes the previous files meanwhile, so it is repeated. */
  Snapshot read(Target target) {
    for (int attempt = 1; ; attempt++) {
      try {
        return readOnce(target);
      } catch (IOException | UncheckedIOException | InvalidPathException e) {
        if (attempt == ATTEMPTS) {
          var problem =
              e instanceof NoSuchFileException
                  ? "the kubelet's directory does not contain the pod's volumes"
                  : "the kubelet's directory cannot be read (%s)".formatted(e);
          return new Snapshot(problem, Links.NONE, Links.NONE, "", "");
        }
      }
    }
  }

  private Snapshot readOnce(Target target) throws IOException {
    var plain = new ArrayList<Link>();
    var mixed = new ArrayList<Link>();
    var layout = new ArrayList<String>();
    var secretLinks = new ArrayList<String>();
    for (var volume : target.volumes()) {
      var path = directoryOf(target, volume).resolve(LINK);
      // The time is read second, so that new files never get the time of the previous link.
      var link =
          new Link(
              path.resolveSibling(Files.readSymbolicLink(path).getFileName()),
              Files.getLastModifiedTime(path, LinkOption.NOFOLLOW_LINKS).toInstant());
      (volume.ignoredFiles().isEmpty() ? plain : mixed).add(link);
      layout.add(layoutOf(link.target(), volume.ignoredFiles()));
      if (!volume.kind().equals("configmap")) {
        secretLinks.add(link.target().toString());
      }
    }
    return new Snapshot(
        "",
        summarize(plain, target),
        summarize(mixed, target),
        digest(layout),
        digest(secretLinks));
  }

  private String layoutOf(Path directory, List<String> ignoredFiles) throws IOException {
    if (layouts.get(directory) instanceof String known) {
      return known;
    }
    var ignored = ignoredFiles.stream().map(name -> Path.of(name).normalize()).toList();
    var entries = new ArrayList<String>();
    try (var files = Files.find(directory, Integer.MAX_VALUE, (_, file) -> file.isRegularFile())) {
      for (var file : files.sorted().toList()) {
        var name = directory.relativize(file);
        if (!ignored.contains(name)) {
          entries.add(name + " " + Files.size(file));
        }
      }
    }
    if (layouts.size() >= MAX_CACHED_LAYOUTS) {
      layouts.clear();
    }
    var layout = digest(entries);
    layouts.put(directory, layout);
    return layout;
  }

  private Links summarize(List<Link> links, Target target) {
    if (links.isEmpty()) {
      return Links.NONE;
    }
    var lastSwap = Collections.max(links, Comparator.comparing(Link::time)).time();
    return new Links(
        digest(links.stream().map(link -> link.target().getFileName().toString()).toList()),
        Duration.between(lastSwap, clock.instant()),
        target.containers().stream()
            .allMatch(container -> wasCreatedAfter(lastSwap, target, container)));
  }

  /**
   * Kubernetes gives a container's start in whole seconds, and a new pod's volumes are usually
   * written in the same second. The kubelet adds a termination log to {@code containers/NAME} just
   * before it creates the container, so that directory's time decides within the second.
   */
  private boolean wasCreatedAfter(Instant time, Target target, ReloadRpc.Container container) {
    if (time.getEpochSecond() != container.startTime()) {
      return time.getEpochSecond() < container.startTime();
    }
    try {
      var logs = pods.resolve(target.podUid(), "containers", checked(container.name()));
      return !Files.getLastModifiedTime(logs).toInstant().isBefore(time);
    } catch (IOException e) {
      return false; // A needless reload does less harm than a lost change.
    }
  }

  static String digest(List<String> parts) {
    return UUID.nameUUIDFromBytes(String.join("\0", parts).getBytes(UTF_8)).toString();
  }
}
