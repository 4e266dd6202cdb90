package io.kserf.serf.membership;

import io.kserf.serf.MemberStatus;
import io.kserf.serf.SerfMember;
import io.kserf.serf.runtime.SerfContext;
import io.kserf.swim.Address;
import io.kserf.swim.Log;
import io.kserf.swim.instance.Swim;
import io.kserf.swim.membership.JoinListener;
import io.kserf.swim.membership.JoinTarget;
import io.kserf.swim.runtime.Timers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Reconnects to members that this one has lost or never met, by push/pull:
 *
 * <ol>
 *   <li>When this member starts: to those that its snapshot lists as alive, each once, until one
 *       answers. As in Serf.
 *   <li>Failed members in the table: a random one every reconnect interval. As in Serf.
 *   <li>The search, which Serf does not have: for seeds at whose address no member is alive,
 *       without a time limit, and for a week for members that were reaped as failed, or did not
 *       answer when this one started ({@link ReapedMembers}).
 * </ol>
 *
 * <p>If nothing is missing, the search only reads the table every reconnect interval. Otherwise it
 * tries one address, and doubles the pause between attempts up to ten minutes. In a large cluster
 * each member skips most attempts, as the others try as well. A member that is alone tries several
 * addresses until one answers: first after a second, later every minute.
 *
 * <p>A seed whose address is never a member's, such as a load balancer's, is always missing. The
 * limits above also bound the cost of that: every 5 to 10 minutes, ten members or a tenth of them
 * do a push/pull.
 */
public final class Reconnector {
  private static final long LONGEST_PAUSE_NANOS = Duration.ofMinutes(10).toNanos();

  /**
   * Members that start at the same time may need a second try: DNS may not have their names yet.
   */
  private static final long FIRST_PAUSE_ALONE_NANOS = Duration.ofSeconds(1).toNanos();

  /** About this many members of a small cluster make each attempt. */
  private static final double MIN_TRYING_MEMBERS = 10;

  /**
   * In a large cluster each member still tries with at least this probability: it may be the only
   * one that misses the peer.
   */
  private static final double MIN_PROBABILITY = 0.1;

  private static final int TRIES_WHEN_ALONE = 16;

  private final SerfContext context;
  private final SerfMemberTable table;
  private final ReapedMembers reapedMembers;
  private final Swim swim;
  private final PushPullMerger pushPullMerger;
  private final Intents intents;

  // The seeds, with the addresses of the last DNS lookup.
  private @Nullable SeedResolver seedResolver;
  private List<JoinTarget> seeds = List.of();
  private boolean ignoreOld = true;
  private long nextLookUpNanos;
  private long lookUpPauseNanos;

  /** Whether members of the snapshot are being tried, and none has answered yet. */
  private boolean isTryingSnapshot;

  private Timers.@Nullable ScheduledTask nextSearch;
  private long pauseNanos;
  private boolean metOthers;
  private boolean searchIsLogged;

  public Reconnector(
      SerfContext context,
      SerfMemberTable table,
      ReapedMembers reapedMembers,
      Swim swim,
      PushPullMerger pushPullMerger,
      Intents intents) {
    this.context = context;
    this.table = table;
    this.reapedMembers = reapedMembers;
    this.swim = swim;
    this.pushPullMerger = pushPullMerger;
    this.intents = intents;
  }

  /**
   * @param snapshot the members that were alive when an earlier run ended, by name; may include
   *     this one
   */
  public void start(Map<String, Address> snapshot) {
    rejoin(snapshot);
    context.every(context.settings().reconnectInterval(), this::reconnect);
    if (context.settings().reconnectInterval().isPositive()) {
      startSearch();
    }
  }

  /** Whether this member is alone, and still tries members that it knew before. */
  public boolean isRejoining() {
    return isTryingSnapshot || isAlone() && !findMissing().failed().isEmpty();
  }

  private void rejoin(Map<String, Address> snapshot) {
    var members = new ArrayList<JoinTarget>();
    // If this member was renamed, the snapshot lists it under its old name.
    Address own = swim.self().address();
    snapshot.forEach(
        (name, address) -> {
          if (!name.equals(context.self())
              && !address.isSameEndpoint(own)
              && address.isDialable()) {
            members.add(new JoinTarget(name, address));
          }
        });
    if (members.isEmpty()) {
      return;
    }
    // The search continues with them if none answers, or if the cluster has forgotten them.
    members.forEach(member -> reapedMembers.addFailed(member, 0, context.nowNanos()));
    Collections.shuffle(members, context.random());
    isTryingSnapshot = true;
    context.runLater(() -> swim.joinEach(members, new SnapshotAttempt()));
  }

  /** Sends no join intent, because the other members still know this one. */
  private final class SnapshotAttempt implements JoinListener {
    @Override
    public boolean shouldTry(JoinTarget target) {
      boolean wanted = isTryingSnapshot && context.isAlive();
      if (wanted) {
        context.info(
            () -> "serf: Attempting re-join to previously known node: " + describe(target));
      }
      return wanted;
    }

    @Override
    public void answered(JoinTarget target) {
      context.info(() -> "serf: Re-joined to previously known node: " + describe(target));
      isTryingSnapshot = false;
    }

    @Override
    public void ended() {
      if (isTryingSnapshot && context.isAlive()) {
        context.warn(() -> "serf: Failed to re-join any previously known node");
      }
      isTryingSnapshot = false;
    }

    private static String describe(JoinTarget target) {
      return target.name() + ": " + target.address();
    }
  }

  /**
   * The probability of an attempt is the share of failed members: together, the members try often
   * enough.
   */
  private void reconnect() {
    List<MemberRecord> failed = table.withStatus(MemberStatus.FAILED);
    if (failed.isEmpty()) {
      return;
    }
    int alive = Math.max(1, table.size() - failed.size() - table.count(MemberStatus.LEFT));
    double probability = (double) failed.size() / alive;
    if (context.random().nextDouble() > probability) {
      context.debug(() -> "serf: forgoing reconnect for random throttling");
      return;
    }
    SerfMember chosen = failed.get(context.random().nextInt(failed.size())).member();
    context.info(() -> "serf: attempting reconnect to " + chosen.name() + " " + chosen.address());
    swim.joinEach(
        List.of(new JoinTarget(chosen.name(), chosen.address())), target -> context.isAlive());
  }

  /**
   * Replaces the seeds, and looks for them at once if this member is alone.
   *
   * @param ignoreOldEvents whether to drop user events from before the first contact
   */
  public void setSeeds(SeedResolver newResolver, boolean ignoreOldEvents) {
    seedResolver = newResolver;
    ignoreOld = ignoreOldEvents;
    seeds = List.of();
    nextLookUpNanos = context.nowNanos();
    lookUpPauseNanos = intervalNanos();
    // Without a timer, the search has not started, or is running and restarts when it ends.
    if (nextSearch != null) {
      nextSearch.cancel();
      startSearch();
    }
  }

  private void startSearch() {
    searchIsLogged = false;
    pauseNanos = Math.min(isAlone() ? FIRST_PAUSE_ALONE_NANOS : intervalNanos(), intervalNanos());
    searchAfter(seedResolver != null && isAlone() ? 0 : pauseNanos);
  }

  private void searchAfter(long nanos) {
    if (context.isAlive()) {
      nextSearch = context.after(nanos, this::lookUpAndSearch);
    }
  }

  /**
   * Looks up the seeds' names again before it searches, as their addresses may have changed. This
   * is needed even if a member is alive at each old address: the name may have led to this member
   * only, or to one part of a split cluster.
   */
  private void lookUpAndSearch() {
    nextSearch = null;
    if (table.size() > 1 && !context.settings().rejoinForever()) {
      return;
    }
    metOthers |= table.size() > 1 || reapedMembers.hasFailedMembers();
    SeedResolver resolver = seedResolver;
    if (resolver == null || !takeLookUpTurn()) {
      search();
      return;
    }
    resolver.lookUp(
        addresses -> {
          if (resolver != seedResolver) {
            startSearch();
            return;
          }
          if (!addresses.isEmpty()) {
            seeds = List.copyOf(addresses);
          }
          search();
        });
  }

  /** Whether to look up the seeds' names now. Regular lookups also set the time of the next. */
  private boolean takeLookUpTurn() {
    if (isAlone() || !findMissing().seeds().isEmpty()) {
      return true;
    }
    if (context.nowNanos() < nextLookUpNanos) {
      return false;
    }
    lookUpPauseNanos = Math.min(2 * lookUpPauseNanos, longestPauseNanos());
    nextLookUpNanos = context.nowNanos() + atLeastHalf(lookUpPauseNanos);
    return seeds.isEmpty() || isMyTurn(0);
  }

  private void search() {
    Missing missing = findMissing();
    if (missing.size() == 0 && !isAlone()) {
      searchIsLogged = false;
      pauseNanos = intervalNanos();
      searchAfter(pauseNanos);
    } else if (missing.size() == 0) {
      searchAgainLater();
    } else if (isMyTurn(missing.size())) {
      List<JoinTarget> targets = missing.draw(isAlone() ? TRIES_WHEN_ALONE : 1, context.random());
      swim.joinEach(targets, new Search());
    } else {
      context.debug(() -> "serf: forgoing rejoin for random throttling");
      searchAgainLater();
    }
  }

  private boolean isMyTurn(int missing) {
    double tryingMembers = Math.max(missing, MIN_TRYING_MEMBERS);
    double probability = Math.max(tryingMembers / table.count(MemberStatus.ALIVE), MIN_PROBABILITY);
    return context.random().nextDouble() <= probability;
  }

  /**
   * Doubles the pause before the next search. Half of it is random, so that members do not search
   * in step.
   */
  private void searchAgainLater() {
    long maxPauseNanos = isAlone() ? 2 * intervalNanos() : longestPauseNanos();
    pauseNanos = Math.min(2 * pauseNanos, maxPauseNanos);
    searchAfter(atLeastHalf(pauseNanos));
  }

  private long atLeastHalf(long nanos) {
    return nanos / 2 + context.random().nextLong(nanos / 2 + 1);
  }

  private long longestPauseNanos() {
    return Math.max(LONGEST_PAUSE_NANOS, intervalNanos());
  }

  private long intervalNanos() {
    return context.settings().reconnectInterval().toNanos();
  }

  private boolean isAlone() {
    return !table.hasAliveOtherThan(context.self());
  }

  private final class Search implements JoinListener {
    private final boolean wasAlone = isAlone();
    private final @Nullable SeedResolver resolverAtStart = seedResolver;

    /** The first contact with a cluster is a join, with a join intent. */
    private final boolean isFirstMeeting = !metOthers;

    private final boolean ignoresOld = ignoreOld;

    private final Log.Level level = searchIsLogged ? Log.Level.DEBUG : Log.Level.INFO;
    private int alive = table.count(MemberStatus.ALIVE);

    Search() {
      searchIsLogged = true;
      if (isFirstMeeting) {
        pushPullMerger.beginJoin(ignoresOld);
      }
    }

    @Override
    public boolean shouldTry(JoinTarget target) {
      boolean wanted = context.isAlive() && isAlone() == wasAlone;
      if (wanted) {
        context.log(level, () -> "serf: attempting to rejoin through " + describe(target));
      }
      return wanted;
    }

    @Override
    public void answered(JoinTarget target) {
      // If this were the failed member, the table would have it by now: another one has its
      // address.
      reapedMembers.stopLooking(target.name());
      int met = table.count(MemberStatus.ALIVE) - alive;
      alive += met;
      if (met > 0) {
        context.info(
            () -> "serf: rejoined through %s: %d more alive".formatted(describe(target), met));
      }
      if (isFirstMeeting) {
        intents.announceJoin();
      }
    }

    @Override
    public void ended() {
      if (isFirstMeeting) {
        pushPullMerger.endJoin(ignoresOld);
      }
      if (resolverAtStart == seedResolver) {
        searchAgainLater();
      } else {
        startSearch();
      }
    }

    private static String describe(JoinTarget target) {
      return target.name().isEmpty()
          ? target.address().toString()
          : target.name() + " " + target.address();
    }
  }

  /**
   * Finds the seeds and the reaped members that are missing from the table. Those that it finds in
   * the table are no longer kept as reaped.
   */
  private Missing findMissing() {
    if (seeds.isEmpty() && reapedMembers.isEmpty()) {
      return new Missing(List.of(), List.of());
    }
    Map<Address, JoinTarget> missingSeeds = byAddress(seeds);
    Map<Address, JoinTarget> failed = byAddress(reapedMembers.recentlyFailed(context.nowNanos()));
    for (MemberRecord record : table.all()) {
      Address address = record.identity().address().unmapped();
      reapedMembers.stopLooking(record.name());
      if (record.status() == MemberStatus.ALIVE) {
        reapedMembers.onAlive(address);
      }
      if (record.status() != MemberStatus.FAILED) {
        missingSeeds.remove(address);
        failed.remove(address);
      }
    }
    missingSeeds.keySet().removeIf(reapedMembers::hasLeft);
    failed.keySet().removeIf(reapedMembers::hasLeft);
    failed.values().removeIf(member -> table.find(member.name()) != null);
    if (isTryingSnapshot || !context.settings().rejoinForever()) {
      failed.clear();
    }
    return new Missing(List.copyOf(missingSeeds.values()), List.copyOf(failed.values()));
  }

  private static Map<Address, JoinTarget> byAddress(List<JoinTarget> targets) {
    var byAddress = new LinkedHashMap<Address, JoinTarget>();
    targets.forEach(target -> byAddress.put(target.address().unmapped(), target));
    return byAddress;
  }

  /**
   * Seeds at whose address no member is alive, and members that were reaped as failed. Members that
   * have left are not missing, and neither is this one.
   */
  private record Missing(List<JoinTarget> seeds, List<JoinTarget> failed) {
    int size() {
      return seeds.size() + failed.size();
    }

    /**
     * At most {@code limit} of them in random order, alternating between seeds and failed members.
     */
    List<JoinTarget> draw(int limit, RandomGenerator random) {
      Iterator<JoinTarget> remainingSeeds = shuffled(seeds, random);
      Iterator<JoinTarget> remainingFailed = shuffled(failed, random);
      var drawn = new ArrayList<JoinTarget>();
      boolean isFailedNext = random.nextBoolean();
      while (drawn.size() < limit && (remainingSeeds.hasNext() || remainingFailed.hasNext())) {
        isFailedNext = remainingFailed.hasNext() && (isFailedNext || !remainingSeeds.hasNext());
        drawn.add(isFailedNext ? remainingFailed.next() : remainingSeeds.next());
        isFailedNext = !isFailedNext;
      }
      return drawn;
    }

    private static Iterator<JoinTarget> shuffled(List<JoinTarget> targets, RandomGenerator random) {
      var order = new ArrayList<>(targets);
      Collections.shuffle(order, random);
      return order.iterator();
    }
  }
}
