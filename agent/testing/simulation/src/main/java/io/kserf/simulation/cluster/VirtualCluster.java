package io.kserf.simulation.cluster;

import io.kserf.serf.ClusterEvent;
import io.kserf.serf.MemberStatus;
import io.kserf.serf.runtime.SerfEngineConfig;
import io.kserf.serf.snapshot.Snapshot;
import io.kserf.simulation.VirtualHost;
import io.kserf.simulation.VirtualNetwork;
import io.kserf.simulation.VirtualTime;
import io.kserf.swim.Address;
import io.kserf.swim.Keyring;
import io.kserf.swim.SwimConfig;
import io.kserf.swim.SwimConfig.Profile;
import io.kserf.swim.SwimException;
import io.kserf.swim.membership.JoinTarget;
import io.kserf.swim.runtime.CompletionHandler;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The hosts {@code n0}, {@code n1}, … on one network. Each runs a Serf member, by default with the
 * LAN profile.
 */
public final class VirtualCluster {
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(50);
  private static final long INSPECTION_INTERVAL_NANOS = Duration.ofSeconds(1).toNanos();

  /** The push/pull interval grows with each doubling of the cluster beyond this size. */
  private static final int PUSH_PULL_SCALE_THRESHOLD = 32;

  /** After many joins, members start an extra push/pull within this time. */
  private static final Duration JOIN_PUSH_PULL_TIME = Duration.ofSeconds(4);

  private final VirtualNetwork network;
  private final UnaryOperator<SwimConfig> settings;
  private UnaryOperator<SerfEngineConfig> serfSettings = UnaryOperator.identity();
  private final boolean encrypted;
  private boolean keepsSnapshots;
  private Duration pushPullInterval = Duration.ofSeconds(30);
  private boolean keepsEvents = true;
  private final List<VirtualHost<SerfProcess>> hosts = new ArrayList<>();
  private final List<VirtualDisk> disks = new ArrayList<>();
  private final List<EventWatch> watches = new ArrayList<>();
  private final ObservedStatuses views = new ObservedStatuses();
  private final List<Oracle> oracles;

  /**
   * @param size the number of hosts, at most 65,536; no process runs on them yet
   * @param keys each member's keyring, primary key first; empty for an unencrypted cluster
   */
  public VirtualCluster(long seed, int size, byte[]... keys) {
    this(seed, size, UnaryOperator.identity(), keys);
  }

  /**
   * @param settings changes the LAN profile for each member
   */
  public VirtualCluster(long seed, int size, UnaryOperator<SwimConfig> settings, byte[]... keys) {
    this.settings = settings;
    this.encrypted = keys.length > 0;
    this.network = new VirtualNetwork(seed);
    for (int i = 0; i < size; i++) {
      add("n" + i, keys);
    }
    this.oracles =
        List.of(
            new EventHistory(views),
            new Incarnations(this),
            new Budgets(this),
            new NoLastingFailure(this));
    time().after(INSPECTION_INTERVAL_NANOS, this::inspectEachSecond);
  }

  private void inspectEachSecond() {
    oracles.forEach(Oracle::inspect);
    time().after(INSPECTION_INTERVAL_NANOS, this::inspectEachSecond);
  }

  public VirtualTime time() {
    return network.time();
  }

  /** The source of a scenario's random choices, which derives from the seed. */
  public RandomGenerator random() {
    return network.random();
  }

  public boolean isEncrypted() {
    return encrypted;
  }

  /** Changes the library's settings for each Serf that starts from now on. */
  public void setSerfSettings(UnaryOperator<SerfEngineConfig> changes) {
    serfSettings = changes;
  }

  /** From now on each Serf writes a snapshot, and starts from the last one on its host. */
  public void keepSnapshots() {
    keepsSnapshots = true;
  }

  /**
   * Stops new processes from storing their events, which would fill the heap in a large cluster.
   */
  public void forgetEvents() {
    keepsEvents = false;
  }

  /** Registers an observer that receives each member's events as they are reported. */
  public void watch(EventWatch watch) {
    watches.add(watch);
  }

  /** How members see each other now. */
  public ObservedStatuses views() {
    return views;
  }

  /**
   * The time between two push/pulls of a member at this cluster size. If push/pulls are disabled,
   * the default interval is assumed.
   */
  public Duration pushPullPeriod() {
    return pushPullPeriod(hosts.size());
  }

  /**
   * The push/pull period of the member with the longest member list, which may include members that
   * an attacker invented.
   */
  public Duration longestPushPullPeriod() {
    int known = running().mapToInt(host -> host.process().serf().members().size()).max().orElse(0);
    return pushPullPeriod(Math.max(known, hosts.size()));
  }

  private Duration pushPullPeriod(int members) {
    int doublings = 0;
    while ((long) PUSH_PULL_SCALE_THRESHOLD << doublings < members) {
      doublings++;
    }
    return pushPullInterval.multipliedBy(doublings + 1L);
  }

  /** Replaces the disk of a host by an empty one. */
  public void wipe(int index) {
    disks.get(index).wipe();
  }

  /** Adds a host, on which nothing runs yet. */
  public VirtualHost<SerfProcess> add(String name, byte[]... keys) {
    int number = hosts.size();
    var address = Address.ipv4(10, 0, number >>> 8, number & 0xff, 7946);
    views.add(name);
    var host = newHost(number, name, address, List.of(keys));
    hosts.add(host);
    return host;
  }

  private VirtualHost<SerfProcess> newHost(
      int number, String name, Address address, List<byte[]> keys) {
    var config = settings.apply(SwimConfig.of(Profile.LAN, name, address));
    if (config.timing().pushPullInterval().isPositive()) {
      pushPullInterval = config.timing().pushPullInterval();
    }
    var disk = new VirtualDisk();
    disks.add(disk);
    return network.host(
        name,
        address,
        host -> {
          views.forget(number);
          oracles.forEach(oracle -> oracle.onBoot(number));
          return new SerfProcess(
              host,
              serfSettings.apply(SerfEngineConfig.library(Map.of("host", name))),
              config,
              new Keyring(keys),
              keepsSnapshots ? disk.open() : Snapshot.none(),
              keepsEvents,
              event -> onEvent(number, event));
        });
  }

  /** Members without a host in this cluster were invented by an attacker, and are not checked. */
  private void onEvent(int observer, ClusterEvent event) {
    if (event instanceof ClusterEvent.Members(var kind, var members)) {
      var real = members.stream().filter(member -> views.contains(member.name())).toList();
      if (!real.isEmpty()) {
        onRealEvent(observer, new ClusterEvent.Members(kind, real));
      }
    } else {
      onRealEvent(observer, event);
    }
  }

  private void onRealEvent(int observer, ClusterEvent event) {
    oracles.forEach(oracle -> oracle.onEvent(observer, event));
    if (event instanceof ClusterEvent.Members members) {
      views.onEvent(observer, members);
    }
    for (EventWatch watch : watches) {
      watch.onEvent(hosts.get(observer), event);
    }
  }

  public VirtualNetwork network() {
    return network;
  }

  public List<VirtualHost<SerfProcess>> hosts() {
    return hosts;
  }

  public VirtualHost<SerfProcess> host(int index) {
    return hosts.get(index);
  }

  public SerfProcess process(int index) {
    return hosts.get(index).process();
  }

  /**
   * Starts the hosts one at a time, {@code apart} from each other, and joins each to the first
   * host.
   */
  public void form(Duration apart) {
    for (var host : hosts) {
      host.start();
      if (host != hosts.getFirst()) {
        join(host, hosts.getFirst());
      }
      run(apart);
    }
  }

  /**
   * Starts every host as a member of an established cluster, because forming a very large cluster
   * would take too long. Every member receives the same push/pull, which lists all members and is
   * encoded only once.
   *
   * <p>That many joins trigger an extra push/pull, which an established cluster has long finished.
   * Hosts therefore refuse connections for a few seconds, until no member retries.
   */
  public void settle() {
    hosts.forEach(VirtualHost::start);
    var members = hosts.stream().flatMap(host -> host.process().knownMembers().stream()).toList();
    byte[] request = process(0).pushPull(members);
    network.trace().setBrief(true);
    for (var host : hosts) {
      host.process().onStream(host(0).address(), request);
      host.refuseStreams(JOIN_PUSH_PULL_TIME);
    }
    network.trace().setBrief(false);
    run(JOIN_PUSH_PULL_TIME);
  }

  /** Joins a member to another member's cluster. The result is written to the trace. */
  public void join(VirtualHost<SerfProcess> joiner, VirtualHost<SerfProcess> seed) {
    join(joiner, List.of(seed));
  }

  /** Joins a member through whichever seeds it can reach. */
  public void join(VirtualHost<SerfProcess> joiner, List<VirtualHost<SerfProcess>> seeds) {
    var targets = seeds.stream().map(seed -> new JoinTarget("", seed.address())).toList();
    joiner.process().serf().join(targets, false, traced(joiner, "join"));
  }

  /** Returns a handler that only writes the outcome of an operation to the trace. */
  public <T> CompletionHandler<T> traced(VirtualHost<?> host, String operation) {
    return new CompletionHandler<>() {
      @Override
      public void succeeded(T result) {
        network.trace().line(host.name(), operation + " succeeded");
      }

      @Override
      public void failed(SwimException cause) {
        network.trace().line(host.name(), operation + " failed: " + cause.getMessage());
      }
    };
  }

  /** Advances the time by this duration. */
  public void run(Duration duration) {
    network.time().run(duration);
  }

  /** Advances the time until all running members see the member with this status. */
  public boolean runUntilAllSee(int member, MemberStatus status, Duration limit) {
    String name = hosts.get(member).name();
    return runUntil(
        () -> running().allMatch(host -> host.process().statusOf(name) == status), limit);
  }

  /** Advances the time until {@link #viewsAgree()}. */
  public boolean runUntilViewsAgree(Duration limit) {
    return runUntil(this::viewsAgree, limit);
  }

  /** Whether every running member sees exactly the running members as alive. */
  public boolean viewsAgree() {
    int[] running =
        IntStream.range(0, hosts.size()).filter(i -> hosts.get(i).isRunning()).toArray();
    return Arrays.stream(running).allMatch(i -> views.aliveFor(i) == running.length)
        && Arrays.stream(running)
            .allMatch(
                i ->
                    Arrays.stream(running)
                        .allMatch(j -> views.of(i, j) == ObservedStatuses.Status.ALIVE));
  }

  private Stream<VirtualHost<SerfProcess>> running() {
    return hosts.stream().filter(VirtualHost::isRunning);
  }

  /** Advances the time until the condition holds. The condition is checked every 50 ms. */
  public boolean runUntil(BooleanSupplier condition, Duration limit) {
    var time = network.time();
    long end = time.nowNanos() + limit.toNanos();
    // Views are large, so comparing them after each packet would take longer than the run itself.
    while (!condition.getAsBoolean()) {
      if (time.nowNanos() >= end) {
        return false;
      }
      time.run(CHECK_INTERVAL);
    }
    return true;
  }
}
