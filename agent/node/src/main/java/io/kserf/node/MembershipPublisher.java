package io.kserf.node;

import io.kserf.node.publishing.ChangeNotifier;
import io.kserf.serf.SerfException;
import io.kserf.serf.SerfMember;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Publishes the members of the cluster: first the current members, and then a new view after every
 * change, until this member stops. Each view is complete, so subscribers do not need to maintain
 * their own list.
 *
 * <p>Each subscriber is called on a virtual thread, one view at a time. It may block, because the
 * member never waits for it. While a subscriber is busy or has no outstanding requests, changes are
 * combined into one view. A slow subscriber therefore receives fewer views, but never an outdated
 * one, and builds up no backlog. Event coalescing does not delay these views.
 */
public final class MembershipPublisher implements Flow.Publisher<MembershipView> {
  private final ChangeNotifier changes;
  private final Supplier<List<SerfMember>> members;

  /**
   * Internal to Kserf. Applications call {@link Serf#watchMembers()}.
   *
   * @param members returns the current members, and may block
   */
  public MembershipPublisher(ChangeNotifier changes, Supplier<List<SerfMember>> members) {
    this.changes = changes;
    this.members = members;
  }

  @Override
  public void subscribe(Flow.Subscriber<? super MembershipView> subscriber) {
    changes.subscribe(subscriber, new Views()::next);
  }

  /**
   * Passes every view to {@code handler}.
   *
   * @return a future that completes when the member stops. If the handler throws an exception, the
   *     future fails and the exception is logged. Cancel the future to unsubscribe
   */
  public CompletableFuture<Void> subscribe(Consumer<? super MembershipView> handler) {
    var views = new Views();
    return changes.subscribe(() -> views.next().ifPresent(handler));
  }

  /** Creates the views for one subscriber, each with the changes since the previous view. */
  private final class Views {
    private @Nullable MembershipView last;

    /** Returns the current view, or an empty result if nothing has changed. */
    Optional<MembershipView> next() {
      try {
        MembershipView previous = last;
        last =
            previous == null ? MembershipView.first(members.get()) : previous.next(members.get());
        return previous == null || !last.changes().isEmpty() ? Optional.of(last) : Optional.empty();
      } catch (SerfException e) {
        // The member is stopping, so the subscription is about to complete.
        return Optional.empty();
      }
    }
  }
}
