package io.kserf.serf.membership;

import io.kserf.serf.MemberStatus;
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
 * Reconnects by push/pull to members that the local member has lost or never met:
 *
 * <ol>
 *   <li>At startup, it tries each member that the snapshot lists as alive until one responds, as
 *       Serf does.
 *   <li>Every reconnect interval, it tries a random failed member from the table, as Serf does.
 *   <li>Unlike Serf, it also searches for missing peers: indefinitely for seeds at whose address no
 *       member is alive, and for a week for members that were reaped as failed or did not respond
 *       at startup ({@link ReapedMembers}).
 * </ol>
 *
 * <p>If nothing is missing, the search only reads the table once per reconnect interval. Otherwise
 * it tries one address at a time, and doubles the pause between attempts up to ten minutes. In a
 * large cluster, each member skips most attempts because the others are also trying. A member that
 * is alone tries several addresses until one responds, first after a second and eventually once per
 * minute.
 *
 * <p>A seed whose address never belongs to a member, such as a load balancer, is always missing.
 * The same limits bound that cost: every 5 to 10 minutes, ten members or a tenth of the cluster do
 * a push/pull.
 */
public final class Reconnector {
  private static final long LONGEST_PAUSE_NANOS = Duration.ofMinutes(10).toNanos();

  /** Members that start together may need a second attempt, because DNS may not list them yet. */
  private static final long FIRST_PAUSE_ALONE_NANOS = Duration.ofSeconds(1).toNanos();

  /** About this many members of a small cluster make each attempt. */
  private static final double MIN_TRYING_MEMBERS = 10;

  /**
   * In a large cluster, each member still tries with at least this probability, because it may be
   * the only member that has lost the peer.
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

  /** Whether the members in the snapshot are being contacted and none has responded yet. */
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

  /**
   * Returns whether this member is alone and is still trying to reach members that it knew before.
   */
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
    // The search takes over if none of these members responds, or if the cluster has forgotten
    // them.
    members.forEach(member -> reapedMembers.addFailed(member, 0, context.nowNanos()));
    Collections.shuffle(members, context.random());
    isTryingSnapshot = true;
    context.runLater(() -> swim.joinEach(members, new SnapshotAttempt()));
  }

  /**
   * Contacts the members in the snapshot. No join intent is needed, because they still know this
   * member.
   */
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
   * The probability of an attempt is the ratio of failed to live members, so the cluster as a whole
   * tries each failed member about once per interval.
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
    JoinTarget chosen = failed.get(context.random().nextInt(failed.size())).joinTarget();
    context.info(() -> "serf: attempting reconnect to " + chosen.name() + " " + chosen.address());
    swim.joinEach(List.of(chosen), target -> context.isAlive());
  }

  /**
   * Replaces the seeds, and contacts them immediately if this member is alone.
   *
   * @param ignoreOldEvents whether to drop user events from before the first contact
   */
  public void setSeeds(SeedResolver newResolver, boolean ignoreOldEvents) {
    seedResolver = newResolver;
    ignoreOld = ignoreOldEvents;
    seeds = List.of();
    nextLookUpNanos = context.nowNanos();
    lookUpPauseNanos = intervalNanos();
    // Without a timer, the search either has not started or is running and will restart when it
    // ends.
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
   * Resolves the seed names again before searching, because their addresses may have changed. This
   * is needed even if a member is alive at every old address: a name may have resolved only to this
   * member, or to one side of a split cluster.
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

  /**
   * Returns whether to resolve the seed names now. A periodic lookup also schedules the next
   * lookup.
   */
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
   * Doubles the pause before the next search. Half of the pause is random, so that members do not
   * search simultaneously.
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
      // The failed member would be in the table by now, so a different member must have its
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
   * Finds the seeds and reaped members that are missing from the table. Reaped members that are
   * back in the table are removed from the search.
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
   * The seeds at whose address no member is alive, and the members that were reaped as failed. The
   * local member and members that left are never missing.
   */
  private record Missing(List<JoinTarget> seeds, List<JoinTarget> failed) {
    int size() {
      return seeds.size() + failed.size();
    }

    /**
     * Returns at most {@code limit} targets in random order, alternating between seeds and failed
     * members.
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
