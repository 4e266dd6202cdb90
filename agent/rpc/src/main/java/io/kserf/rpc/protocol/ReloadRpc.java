package io.kserf.rpc.protocol;

import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The bodies of the commands {@code watch-volumes}, {@code reload-pod} and {@code check-pod}, which
 * are Kserf extensions. The operator sends them to {@code kserf reloader}. Agents do not support
 * these commands.
 */
public final class ReloadRpc {
  /** The longest time after which a reloader responds to a command. */
  public static final Duration LONGEST_WAIT = Duration.ofMinutes(1);

  /** The longest message of a result or a snapshot, in characters. */
  public static final int MAX_MESSAGE_LENGTH = 400;

  private ReloadRpc() {}

  /** The volumes of a pod, and the containers that have to reload them. */
  public record Target(String podUid, List<Volume> volumes, List<Container> containers) {}

  /**
   * @param kind {@code configmap}, {@code secret} or {@code projected}
   * @param ignoredFiles the paths of tokens and other files that change by themselves. A volume
   *     that has such files is called mixed.
   */
  public record Volume(String kind, String name, List<String> ignoredFiles) {}

  /**
   * @param id the runtime's ID, without a scheme
   * @param startTime in seconds since the epoch, by the node's clock; 0 if the container is not
   *     running
   */
  public record Container(String name, String id, long startTime) {}

  /**
   * The state of a target's volumes.
   *
   * @param problem why the volumes cannot be read; empty if they can
   * @param layout a digest of the names and sizes of all files that are not ignored
   * @param secretLinks a digest of the links of the volumes that can hold a Secret
   */
  public record Snapshot(
      String problem, Links plain, Links mixed, String layout, String secretLinks) {
    /** Changes whenever the kubelet writes any of the volumes. */
    public String version() {
      return plain.version() + mixed.version();
    }
  }

  /**
   * The links {@code ..data} of several volumes.
   *
   * @param version a digest of the links
   * @param age the time since the last swap of a link
   * @param isFromStart whether all containers were created after that swap
   */
  public record Links(String version, Duration age, boolean isFromStart) {
    /** The links of no volumes. */
    public static final Links NONE = new Links("", Duration.ofMillis(Long.MAX_VALUE), true);
  }

  /**
   * @param snapshots in the order of the request's targets
   */
  public record Report(String version, List<Snapshot> snapshots) implements RpcResponse.Body {}

  /** How a pod is told to reload. */
  public sealed interface Action {}

  /**
   * @param name such as {@code SIGHUP}
   * @param program the name of the process; empty for any process
   */
  public record Signal(String name, String program) implements Action {}

  /**
   * @param showsAnswer whether a refusal may quote the response
   */
  public record Http(
      String method,
      String url,
      Map<String, String> headers,
      String body,
      Tls tls,
      Duration timeout,
      boolean showsAnswer)
      implements Action {
    @Override
    public String toString() {
      return "Http[%s %s, headers hidden]".formatted(method, url);
    }
  }

  /**
   * The settings for an {@code https} URL.
   *
   * @param authorities PEM certificates; empty to trust the public authorities
   * @param serverName empty to expect the URL's IP address in the certificate
   */
  public record Tls(String authorities, String serverName, boolean skipsVerification) {}

  public enum Outcome {
    /** The pod has accepted the request, has been signalled, or has passed the check. */
    SUCCEEDED,
    /** The pod has refused the request or has not answered it, or its process has exited. */
    FAILED,
    /** The pod was not told or is not ready, and the command can be repeated without harm. */
    TRY_AGAIN,
    /**
     * The response was lost. A repetition is harmless, because the reloader remembers its result.
     */
    UNKNOWN
  }

  /**
   * @param message the reason for an outcome other than success; is cut to {@link
   *     #MAX_MESSAGE_LENGTH}
   */
  public record Result(Outcome outcome, String message) implements RpcResponse.Body {
    public static final Result SUCCEEDED = new Result(Outcome.SUCCEEDED, "");

    public Result {
      message = shortened(message);
    }

    public static Result failed(String message) {
      return new Result(Outcome.FAILED, message);
    }

    public static Result tryAgain(String message) {
      return new Result(Outcome.TRY_AGAIN, message);
    }
  }

  private static String shortened(String text) {
    return text.substring(0, Math.min(text.length(), MAX_MESSAGE_LENGTH));
  }

  static void write(MsgpackEncoder out, RpcRequest.WatchVolumes request) {
    out.struct(2).field("KnownVersion", request.knownVersion());
    out.name("Targets").list(request.targets().size());
    request.targets().forEach(target -> writeTarget(out, target));
  }

  static void write(MsgpackEncoder out, RpcRequest.ReloadPod request) {
    writeAction(out.struct(6).name("Action"), request.action());
    out.field("FilesVersion", request.filesVersion())
        .field("Handler", request.handler())
        .field("SettingsVersion", request.settingsVersion())
        .field("SnapshotVersion", request.snapshotVersion());
    writeTarget(out.name("Target"), request.target());
  }

  static void write(MsgpackEncoder out, RpcRequest.CheckPod request) {
    out.struct(3)
        .field("Handler", request.handler())
        .field("PodUID", request.podUid())
        .field("Probe", request.probe());
  }

  static void write(MsgpackEncoder out, Report report) {
    out.struct(2).name("Snapshots").list(report.snapshots().size());
    for (var snapshot : report.snapshots()) {
      out.struct(5).field("Layout", snapshot.layout());
      writeLinks(out.name("Mixed"), snapshot.mixed());
      writeLinks(out.name("Plain"), snapshot.plain());
      out.field("Problem", snapshot.problem()).field("SecretLinks", snapshot.secretLinks());
    }
    out.field("Version", report.version());
  }

  static void write(MsgpackEncoder out, Result result) {
    out.struct(2).field("Message", result.message()).field("Outcome", result.outcome().name());
  }

  private static void writeTarget(MsgpackEncoder out, Target target) {
    out.struct(3).name("Containers").list(target.containers().size());
    for (var container : target.containers()) {
      out.struct(3)
          .field("ID", container.id())
          .field("Name", container.name())
          .field("StartTime", container.startTime());
    }
    out.field("PodUID", target.podUid()).name("Volumes").list(target.volumes().size());
    for (var volume : target.volumes()) {
      out.struct(3)
          .strings("IgnoredFiles", volume.ignoredFiles())
          .field("Kind", volume.kind())
          .field("Name", volume.name());
    }
  }

  private static void writeAction(MsgpackEncoder out, Action action) {
    switch (action) {
      case Signal signal ->
          out.struct(2).field("Program", signal.program()).field("Signal", signal.name());
      case Http http ->
          out.struct(9)
              .field("Authorities", http.tls().authorities())
              .field("Body", http.body())
              .stringMap("Headers", http.headers())
              .field("Method", http.method())
              .field("ServerName", http.tls().serverName())
              .field("ShowAnswer", http.showsAnswer())
              .field("SkipVerification", http.tls().skipsVerification())
              .field("TimeoutMillis", http.timeout().toMillis())
              .field("URL", http.url());
    }
  }

  private static void writeLinks(MsgpackEncoder out, Links links) {
    out.struct(3)
        .field("AgeMillis", links.age().toMillis())
        .field("FromStart", links.isFromStart())
        .field("Version", links.version());
  }

  static RpcRequest.WatchVolumes readWatch(MsgpackStruct body) {
    return new RpcRequest.WatchVolumes(
        body.structs("Targets").stream().map(ReloadRpc::readTarget).toList(),
        body.string("KnownVersion"));
  }

  static RpcRequest.ReloadPod readReload(MsgpackStruct body) {
    return new RpcRequest.ReloadPod(
        body.string("Handler"),
        readTarget(body.struct("Target")),
        body.string("SnapshotVersion"),
        body.string("FilesVersion"),
        body.string("SettingsVersion"),
        readAction(body.struct("Action")));
  }

  static RpcRequest.CheckPod readCheck(MsgpackStruct body) {
    return new RpcRequest.CheckPod(
        body.string("Handler"), body.string("PodUID"), body.string("Probe"));
  }

  static Report readReport(MsgpackStruct body) {
    return new Report(
        body.string("Version"),
        body.structs("Snapshots").stream().map(ReloadRpc::readSnapshot).toList());
  }

  static Result readResult(MsgpackStruct body) {
    try {
      return new Result(Outcome.valueOf(body.string("Outcome")), body.string("Message"));
    } catch (IllegalArgumentException e) {
      throw new MalformedRpcException("the result has an unknown outcome");
    }
  }

  private static Target readTarget(MsgpackStruct target) {
    return new Target(
        target.string("PodUID"),
        target.structs("Volumes").stream()
            .map(it -> new Volume(it.string("Kind"), it.string("Name"), it.strings("IgnoredFiles")))
            .toList(),
        target.structs("Containers").stream()
            .map(it -> new Container(it.string("Name"), it.string("ID"), it.i64("StartTime")))
            .toList());
  }

  private static Action readAction(MsgpackStruct action) {
    if (action.has("Signal")) {
      return new Signal(action.string("Signal"), action.string("Program"));
    }
    return new Http(
        action.string("Method"),
        action.string("URL"),
        action.stringMap("Headers"),
        action.string("Body"),
        new Tls(
            action.string("Authorities"),
            action.string("ServerName"),
            action.bool("SkipVerification")),
        Duration.ofMillis(action.i64("TimeoutMillis")),
        action.bool("ShowAnswer"));
  }

  private static Snapshot readSnapshot(MsgpackStruct snapshot) {
    return new Snapshot(
        shortened(snapshot.string("Problem")),
        readLinks(snapshot.struct("Plain")),
        readLinks(snapshot.struct("Mixed")),
        shortened(snapshot.string("Layout")),
        shortened(snapshot.string("SecretLinks")));
  }

  private static Links readLinks(MsgpackStruct links) {
    return new Links(
        shortened(links.string("Version")),
        Duration.ofMillis(Math.max(0, links.i64("AgeMillis"))),
        links.bool("FromStart"));
  }
}
