package io.kserf.node.publishing;

import static java.util.Objects.requireNonNull;

import java.util.Optional;
import java.util.concurrent.Flow;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Converts items and passes them to another subscriber.
 *
 * @param <S> the type of the incoming items
 * @param <T> the type of the outgoing items
 */
public final class RelaySubscriber<S, T> implements Flow.Subscriber<S> {
  private final Flow.Subscriber<? super T> target;
  private final Function<S, Optional<T>> convert;
  private final Supplier<@Nullable Throwable> failure;
  private Flow.@Nullable Subscription subscription;

  /**
   * @param convert returns an empty result to skip an item
   * @param failure supplies the error, if any, to report after the last item. A publisher that
   *     reported the error itself would discard the items that are still queued
   */
  public RelaySubscriber(
      Flow.Subscriber<? super T> target,
      Function<S, Optional<T>> convert,
      Supplier<@Nullable Throwable> failure) {
    this.target = target;
    this.convert = convert;
    this.failure = failure;
  }

  @Override
  public void onSubscribe(Flow.Subscription subscription) {
    this.subscription = subscription;
    target.onSubscribe(subscription);
  }

  @Override
  public void onNext(S item) {
    // A skipped item must not use up one of the target's requests.
    convert
        .apply(item)
        .ifPresentOrElse(target::onNext, () -> requireNonNull(subscription).request(1));
  }

  @Override
  public void onError(Throwable cause) {
    target.onError(cause);
  }

  @Override
  public void onComplete() {
    Optional.ofNullable(failure.get()).ifPresentOrElse(target::onError, target::onComplete);
  }
}
