package io.kserf.node;

import io.kserf.serf.SerfException;
import io.kserf.serf.SerfMember;
import io.kserf.swim.Log;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.concurrent.SubmissionPublisher;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Publishes the members of the cluster: the current ones at once, and a new view after every
 * change, until this member has stopped. No change between two views is missed, so subscribers need
 * not maintain a list of their own.
 *
 * <p>Each subscriber is called on a virtual thread, one view at a time, and may block: the member
 * never waits for it. While it is busy, or has not requested more, changes are combined into one
 * view, the newest. So a slow subscriber gets fewer views but never an outdated one, and no backlog
 * grows. Changes are published as they happen, whether or not events are coalesced.
 */
public final class MembershipPublisher implements Flow.Publisher<MembershipView> {
  private final String memberName;
  private final Supplier<List<SerfMember>> members;
  private final Log log;

  // Both guarded by this; nothing blocks while it is held.
  private final List<SubmissionPublisher<Signal>> subscribers = new ArrayList<>();
  private boolean closed;

  /**
   * Something has changed since the last view. At most one signal is queued for each subscriber.
   */
  private enum Signal {
    CHANGED
  }

  /**
   * @param members returns the cluster's members as they are now; may block
   */
  public MembershipPublisher(String memberName, Supplier<List<SerfMember>> members, Log log) {
    this.memberName = memberName;
    this.members = members;
    this.log = log;
  }

  @Override
  public void subscribe(Flow.Subscriber<? super MembershipView> subscriber) {
    SubmissionPublisher<Signal> signals = SubscriberQueues.create(1);
    signals.subscribe(new SignalSubscriber(subscriber, new Views()));
    add(signals);
  }

  /**
   * Hands every view to {@code handler}. The future completes when the member has stopped, fails
   * when the handler throws, which is logged as well, and ends the subscription when it is
   * cancelled.
   */
  public CompletableFuture<Void> subscribe(Consumer<? super MembershipView> handler) {
    var views = new Views();
    SubmissionPublisher<Signal> signals = SubscriberQueues.create(1);
    CompletableFuture<Void> end = signals.consume(signal -> views.next().ifPresent(handler));
    SubscriberQueues.logFailure(end, signals, "the members of " + memberName, this::isClosed, log);
    add(signals);
    return end;
  }

  private synchronized void add(SubmissionPublisher<Signal> signals) {
    if (closed) {
      signals.close();
    } else {
      signals.offer(Signal.CHANGED, null);
      subscribers.add(signals);
    }
  }

  /** Never blocks. */
  public synchronized void signalChange() {
    subscribers.removeIf(signals -> !signals.hasSubscribers());
    // If a signal is queued already, this one is dropped: the next view contains the change anyway.
    subscribers.forEach(signals -> signals.offer(Signal.CHANGED, null));
  }

  public synchronized void close() {
    closed = true;
    subscribers.forEach(SubmissionPublisher::close);
    subscribers.clear();
  }

  private synchronized boolean isClosed() {
    return closed;
  }

  /** The views of one subscriber, each with the changes since the one before. */
  private final class Views {
    private @Nullable MembershipView lastView;

    /** The cluster as it is now; empty if nothing has changed. */
    Optional<MembershipView> next() {
      List<SerfMember> currentMembers;
      try {
        currentMembers = members.get();
      } catch (SerfException e) {
        // The member is stopping, so the subscription ends soon.
        return Optional.empty();
      }
      MembershipView view =
          lastView == null ? MembershipView.first(currentMembers) : lastView.next(currentMembers);
      boolean hasChanged = lastView == null || !view.changes().isEmpty();
      lastView = view;
      return hasChanged ? Optional.of(view) : Optional.empty();
    }
  }

  /** Turns each signal into a view. */
  private static final class SignalSubscriber implements Flow.Subscriber<Signal> {
    private final Flow.Subscriber<? super MembershipView> subscriber;
    private final Views views;
    private Flow.@Nullable Subscription subscription;

    SignalSubscriber(Flow.Subscriber<? super MembershipView> subscriber, Views views) {
      this.subscriber = subscriber;
      this.views = views;
    }

    @Override
    public void onSubscribe(Flow.Subscription subscription) {
      this.subscription = subscription;
      subscriber.onSubscribe(subscription);
    }

    @Override
    public void onNext(Signal signal) {
      // A signal without a change must not use up one of the subscriber's requests.
      views
          .next()
          .ifPresentOrElse(
              subscriber::onNext, () -> Objects.requireNonNull(subscription).request(1));
    }

    @Override
    public void onError(Throwable cause) {
      subscriber.onError(cause);
    }

    @Override
    public void onComplete() {
      subscriber.onComplete();
    }
  }
}
