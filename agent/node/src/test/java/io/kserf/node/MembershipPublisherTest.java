package io.kserf.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.node.publishing.ChangeNotifier;
import io.kserf.serf.ClusterEvent.Members.Kind;
import io.kserf.serf.FailureCause;
import io.kserf.serf.MemberStatus;
import io.kserf.serf.SerfException;
import io.kserf.serf.SerfMember;
import io.kserf.swim.Address;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Flow;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class MembershipPublisherTest {
  private final RecordedLog log = new RecordedLog();
  private volatile List<SerfMember> cluster = List.of();
  private final ChangeNotifier changes = new ChangeNotifier("web1", log);
  private final MembershipPublisher watch = new MembershipPublisher(changes, () -> cluster);

  private static SerfMember member(String name, MemberStatus status, String zone) {
    return new SerfMember(
        name,
        Address.ipv4(10, 0, 0, 1, 7946),
        Map.of("zone", zone),
        status,
        FailureCause.UNKNOWN,
        new SerfMember.Versions(1, 5, 2, 2, 5, 5));
  }

  private static SerfMember alive(String name) {
    return member(name, MemberStatus.ALIVE, "a");
  }

  private void change(SerfMember... members) {
    cluster = List.of(members);
    changes.signalChange();
  }

  private static List<MembershipView.Change> between(SerfMember before, SerfMember after) {
    return MembershipView.first(List.of(before)).next(List.of(after)).changes();
  }

  @Test
  void reachabilityIsAChangeOfItsOwnKind() {
    var m = alive("a");
    var unreachable =
        new SerfMember(
            m.name(), m.address(), m.tags(), m.status(), m.failureCause(), m.versions(), true);

    assertThat(between(m, unreachable))
        .containsExactly(new MembershipView.Change(Kind.UNREACHABLE, unreachable));
    assertThat(between(unreachable, m))
        .containsExactly(new MembershipView.Change(Kind.REACHABLE, m));
  }

  @Test
  void theFirstViewContainsTheCurrentMembersAndEachLaterOneAChange() {
    List<MembershipView> views = new CopyOnWriteArrayList<>();
    change(alive("a"));

    watch.subscribe(views::add);
    await().until(() -> views.size() == 1);
    change(alive("a"), alive("b"));
    await().until(() -> views.size() == 2);

    assertThat(views.get(0)).isEqualTo(MembershipView.first(List.of(alive("a"))));
    assertThat(views.get(1).alive()).containsExactly(alive("a"), alive("b"));
    assertThat(views.get(1).changes())
        .containsExactly(new MembershipView.Change(Kind.JOIN, alive("b")));
  }

  @Test
  void aSlowSubscriberSeesFewerViewsAndAtLastTheNewest() {
    List<MembershipView> views = new CopyOnWriteArrayList<>();
    var mayReturn = new Semaphore(0);
    change(alive("a"));
    watch.subscribe(
        view -> {
          views.add(view);
          mayReturn.acquireUninterruptibly();
        });
    await().until(() -> views.size() == 1);

    for (int i = 0; i < 5000; i++) {
      change(alive("a"), member("b", MemberStatus.ALIVE, "zone" + i));
    }
    change(alive("a"), member("b", MemberStatus.FAILED, "last"));
    mayReturn.release(1000);

    await()
        .untilAsserted(
            () ->
                assertThat(views.getLast().changes())
                    .containsExactly(
                        new MembershipView.Change(
                            Kind.FAILED, member("b", MemberStatus.FAILED, "last"))));
    assertThat(views).hasSize(2);
  }

  @Test
  void withoutAChangeThereIsNoNewView() {
    List<MembershipView> views = new CopyOnWriteArrayList<>();
    change(alive("a"));
    watch.subscribe(views::add);
    await().until(() -> views.size() == 1);

    changes.signalChange();
    change(alive("a"), alive("b"));

    await().until(() -> views.size() == 2);
    assertThat(views.get(1).changes()).hasSize(1);
  }

  @Test
  void aSubscriberGetsOnlyAsManyViewsAsItHasRequested() {
    List<MembershipView> views = new CopyOnWriteArrayList<>();
    var subscription = new CompletableFuture<Flow.Subscription>();
    change(alive("a"));
    watch.subscribe(
        new Flow.Subscriber<MembershipView>() {
          @Override
          public void onSubscribe(Flow.Subscription given) {
            given.request(2);
            subscription.complete(given);
          }

          @Override
          public void onNext(MembershipView view) {
            views.add(view);
          }

          @Override
          public void onError(Throwable cause) {}

          @Override
          public void onComplete() {}
        });
    await().until(() -> views.size() == 1);

    changes.signalChange();
    change(alive("a"), alive("b"));
    await().until(() -> views.size() == 2);
    change(alive("a"), alive("b"), alive("c"));
    change(alive("a"), alive("b"), alive("c"), alive("d"));
    subscription.join().request(1);

    await().until(() -> views.size() == 3);
    assertThat(views.getLast().changes()).hasSize(2);
  }

  @Test
  void theKindOfAChangeIsItsOverallEffect() {
    SerfMember failed = member("a", MemberStatus.FAILED, "a");
    SerfMember left = member("a", MemberStatus.LEFT, "a");
    SerfMember leaving = member("a", MemberStatus.LEAVING, "a");
    SerfMember moved = member("a", MemberStatus.ALIVE, "b");

    assertThat(between(alive("a"), failed))
        .containsExactly(new MembershipView.Change(Kind.FAILED, failed));
    assertThat(between(leaving, left)).containsExactly(new MembershipView.Change(Kind.LEAVE, left));
    assertThat(between(failed, left)).containsExactly(new MembershipView.Change(Kind.LEAVE, left));
    assertThat(between(failed, alive("a")))
        .containsExactly(new MembershipView.Change(Kind.JOIN, alive("a")));
    assertThat(between(alive("a"), moved))
        .containsExactly(new MembershipView.Change(Kind.UPDATE, moved));
    assertThat(between(alive("a"), leaving))
        .containsExactly(new MembershipView.Change(Kind.UPDATE, leaving));
    assertThat(between(leaving, alive("a")))
        .containsExactly(new MembershipView.Change(Kind.UPDATE, alive("a")));
    assertThat(MembershipView.first(List.of(failed)).next(List.of()).changes())
        .containsExactly(new MembershipView.Change(Kind.REAP, failed));
  }

  @Test
  void theEndOfTheMemberEndsTheWatch() throws Exception {
    CompletableFuture<Void> before = watch.subscribe(view -> {});

    changes.close();

    before.get(1, TimeUnit.MINUTES);
    watch.subscribe(view -> {}).get(1, TimeUnit.MINUTES);
  }

  @Test
  void aMemberThatStopsWhileItsMembersAreReadIsNoFailure() throws Exception {
    var stopping =
        new MembershipPublisher(
            changes,
            () -> {
              throw new SerfException("this member is closed");
            });
    CompletableFuture<Void> end = stopping.subscribe(view -> {});

    changes.close();

    end.get(1, TimeUnit.MINUTES);
    assertThat(log.lines()).isEmpty();
  }

  @Test
  void aHandlerThatThrowsIsLoggedOnceAndNotCalledAgain() {
    change(alive("a"));

    CompletableFuture<Void> end =
        watch.subscribe(
            view -> {
              throw new IllegalStateException("a defect of the application");
            });

    await().until(end::isCompletedExceptionally);
    change(alive("b"));
    await().until(() -> log.lines().size() == 1);
    assertThat(log.lines().getFirst())
        .startsWith(
            "ERR kserf: a subscriber to the members of web1 threw an exception and was removed:");
  }
}
