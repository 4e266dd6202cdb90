package io.kserf.interop;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.rpc.RpcException;
import io.kserf.rpc.RpcKeys;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Runs an encrypted cluster with three agents of each kind for a long time, with events, queries,
 * tag changes, key rotations and restarts. Run it with {@code kserf-bench soak}.
 */
@Isolated
class Soak {
  private static final Duration TIME = Duration.ofMinutes(Integer.getInteger("soak.minutes", 60));
  private static final Duration RESTARTS = atMost(TIME.dividedBy(6), Duration.ofMinutes(2));
  private static final Duration KEYS = atMost(TIME.dividedBy(4), Duration.ofMinutes(10));
  private static final Duration QUERIES = Duration.ofSeconds(10);
  private static final Duration TAGS = Duration.ofSeconds(15);
  private static final Duration QUERY_TIME = Duration.ofSeconds(5);
  private static final List<String> SIGNALS = List.of("KILL", "TERM", "INT");

  /** Queries travel only by gossip, which occasionally misses a member, and are not repeated. */
  private static final double MISSED_ACKS = 0.02;

  /**
   * The memory that a process may use at the end, in addition to 1.5 times its usage after a third
   * of the run.
   */
  private static final long LEEWAY_BYTES = 32 << 20;

  private static final Pattern FAILURE =
      Pattern.compile("^ *(\\S+ \\S+) \\[INFO] serf: EventMemberFailed: (\\S+)");
  private static final DateTimeFormatter LOG_TIME =
      DateTimeFormatter.ofPattern("yyyy/MM/dd HH:mm:ss", Locale.ROOT);

  @RegisterExtension final MixedCluster cluster = new MixedCluster();

  private final List<SoakedMember> all = new ArrayList<>();

  /** The members that run the whole time. The other two are restarted repeatedly. */
  private final List<SoakedMember> steady = new ArrayList<>();

  private final List<SoakedMember> restarted = new ArrayList<>();
  private final Map<String, Instant> events = new ConcurrentSkipListMap<>();
  private final List<String> missedAcks = new ArrayList<>();
  private String key = MixedCluster.KEY;
  private int queries;
  private int acksDue;
  private int turns;

  @AfterEach
  void disconnect() {
    all.forEach(SoakedMember::close);
  }

  @Test
  void aMixedClusterStaysHealthyAtSteadyWork() throws Exception {
    start();
    Map<SoakedMember, ProcessUsage> early = Map.of();
    var schedule = new Schedule();
    schedule.every(QUERIES, this::ask);
    schedule.every(TAGS, this::changeATag);
    schedule.every(RESTARTS, this::restartOne);
    schedule.every(KEYS, this::exchangeKeys);
    try (var sender = Executors.newSingleThreadScheduledExecutor()) {
      ScheduledFuture<?> sending =
          sender.scheduleAtFixedRate(this::sendAnEvent, 0, 1, TimeUnit.SECONDS);
      schedule.run(TIME.dividedBy(3));
      early = report("after a third of the time", Map.of());
      schedule.run(TIME.multipliedBy(2).dividedBy(3));
      failIfEnded(sending);
      sending.cancel(false);
    }
    assertThatNoMemberMissedAnEvent();
    Map<SoakedMember, ProcessUsage> late = report("at the end", early);
    assertThatNoRunningMemberWasDeclaredFailed();
    missedAcks.forEach(missed -> print("missed ack of %s", missed));
    assertThat(missedAcks).as("missed of %d acks", acksDue).hasSizeLessThan(allowedToMiss());
    assertThat(schedule.runs()).as("runs of all steps").isGreaterThan(1);
    noProcessGrew(early, late);
  }

  private void start() {
    cluster.inProfile("lan");
    expectComplaintsAboutStoppedMembers();
    for (int i = 1; i <= 3; i++) {
      for (Binary kind : List.of(Binary.SERF, Binary.KSERF)) {
        String name = (kind == Binary.SERF ? "theirs-" : "ours-") + i;
        var member = new SoakedMember(cluster.plainAgent(name, kind, flags(name)));
        all.add(member);
        (i < 3 ? steady : restarted).add(member);
        member.client().join(List.of(all.getFirst().peer().address()), false);
      }
    }
    MixedCluster.awaitAllAlive(all.stream().map(SoakedMember::peer).toList());
    report("at the start", Map.of());
  }

  private String[] flags(String name) {
    Path keyring = cluster.file(name + ".keyring");
    try {
      Files.writeString(keyring, "[\"" + MixedCluster.KEY + "\"]");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return new String[] {
      "-keyring-file=" + keyring, "-snapshot=" + cluster.file(name + ".snapshot")
    };
  }

  private void expectComplaintsAboutStoppedMembers() {
    cluster.expectComplaint("(Failed fallback TCP ping|Failed to send|Push/Pull with).*refused");
    cluster.expectComplaint("Refuting an? (alive|suspect|dead) message");
    // A member that was down still sends events that the others no longer remember.
    cluster.expectComplaint("received old event soak from time");
  }

  private void sendAnEvent() {
    String event = "event-%06d".formatted(events.size());
    SoakedMember sender = steady.get(events.size() % steady.size());
    events.put(event, Instant.now());
    sender.client().userEvent(SoakedMember.EVENT, event.getBytes(UTF_8), false);
  }

  private void ask() throws InterruptedException {
    Instant asked = Instant.now();
    SoakedMember asking = steady.get(queries++ % steady.size());
    var acks = asking.ask(QUERY_TIME);
    for (SoakedMember member : all) {
      if (member.wasRunning(asked)) {
        acksDue++;
        if (!acks.contains(member.name())) {
          missedAcks.add("%s to %s at %s".formatted(member.name(), asking.name(), asked));
        }
      }
    }
  }

  private void changeATag() {
    String value = "turn-" + turns;
    SoakedMember member = all.get(turns++ % all.size());
    member.client().tags(Map.of("turn", value), List.of());
    await("%s at all for %s".formatted(value, member.name()))
        .atMost(MixedCluster.SOON)
        .until(() -> SoakedMember.observersOf(all, member, "turn", value).size() == all.size());
  }

  private void restartOne() {
    int turn = turns++;
    SoakedMember member = restarted.get(turn % restarted.size());
    String signal = SIGNALS.get(turn % SIGNALS.size());
    List<SoakedMember> others = all.stream().filter(other -> other != member).toList();
    member.end(signal, others);
    member.comeBack(others);
  }

  private void exchangeKeys() {
    var bytes = new byte[32];
    new SecureRandom().nextBytes(bytes);
    String fresh = Base64.getEncoder().encodeToString(bytes);
    var member = all.get(turns++ % all.size()).client();
    String old = key;
    untilAllHave(() -> member.installKey(fresh));
    untilAllHave(() -> member.useKey(fresh));
    untilAllHave(() -> member.removeKey(old));
    key = fresh;
    await("the new key at all, and no other")
        .atMost(MixedCluster.SOON)
        .ignoreException(RpcException.class) // This is a query as well, and may miss a member.
        .until(
            member::gatherKeys,
            keys -> keys.error().isEmpty() && keys.keys().equals(Map.of(fresh, all.size())));
  }

  /** A key command is a query, too, so it is repeated until all members have carried it out. */
  private static void untilAllHave(Supplier<RpcKeys> command) {
    await("a key command that all have carried out")
        .atMost(MixedCluster.SOON)
        .until(() -> command.get().error().isEmpty());
  }

  private int allowedToMiss() {
    return 2 + (int) (MISSED_ACKS * acksDue);
  }

  private static Duration atMost(Duration time, Duration limit) {
    return time.compareTo(limit) < 0 ? time : limit;
  }

  private static void failIfEnded(ScheduledFuture<?> task)
      throws InterruptedException, ExecutionException {
    if (task.isDone()) {
      task.get();
    }
  }

  private void assertThatNoMemberMissedAnEvent() {
    await("every event at every member that was running")
        .atMost(MixedCluster.SOON)
        .untilAsserted(() -> assertThat(missedEvents()).isEmpty());
  }

  private List<String> missedEvents() {
    var missed = new ArrayList<String>();
    events.forEach(
        (event, at) ->
            all.stream()
                .filter(member -> member.wasRunning(at) && !member.received(event))
                .forEach(
                    member -> missed.add("%s of %s at %s".formatted(event, at, member.name()))));
    return missed;
  }

  private void assertThatNoRunningMemberWasDeclaredFailed() {
    var wrong = new ArrayList<String>();
    for (SoakedMember observer : all) {
      for (String line : observer.peer().log()) {
        Matcher failure = FAILURE.matcher(line);
        if (failure.find() && wasRunning(failure.group(2), failure.group(1))) {
          wrong.add(observer.name() + ": " + line);
        }
      }
    }
    assertThat(wrong).as("members that were reported as failed while they were running").isEmpty();
  }

  private boolean wasRunning(String name, String logTime) {
    Instant at = LocalDateTime.parse(logTime, LOG_TIME).atZone(ZoneId.systemDefault()).toInstant();
    return all.stream().anyMatch(member -> member.name().equals(name) && member.wasRunning(at));
  }

  private void noProcessGrew(
      Map<SoakedMember, ProcessUsage> early, Map<SoakedMember, ProcessUsage> late) {
    for (SoakedMember member : steady) {
      long before = early.get(member).residentBytes();
      assertThat(late.get(member).residentBytes())
          .as("resident bytes of %s, after %d early on", member.name(), before)
          .isLessThan(before + before / 2 + LEEWAY_BYTES);
    }
  }

  /** Prints what the members that ran all the time have used. */
  private Map<SoakedMember, ProcessUsage> report(
      String when, Map<SoakedMember, ProcessUsage> before) {
    var now = new TreeMap<SoakedMember, ProcessUsage>(Comparator.comparing(SoakedMember::name));
    steady.forEach(member -> now.put(member, ProcessUsage.of(member.peer().pid())));
    print(
        "%s: %d events, %d queries, %d of %d acks missed",
        when, events.size(), queries, missedAcks.size(), acksDue);
    now.forEach(
        (member, usage) -> {
          Duration cpu =
              usage
                  .cpu()
                  .minus(before.containsKey(member) ? before.get(member).cpu() : Duration.ZERO);
          print(
              "%-9s %3d MiB resident, %.1f s of CPU%s",
              member.name(),
              usage.residentBytes() >> 20,
              cpu.toMillis() / 1e3,
              before.containsKey(member) ? " since the last report" : " since its start");
        });
    return now;
  }

  private static void print(String format, Object... values) {
    System.err.println("==> soak, " + format.formatted(values));
  }
}
