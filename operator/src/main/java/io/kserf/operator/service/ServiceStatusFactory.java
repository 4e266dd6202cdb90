package io.kserf.operator.service;

import io.kserf.api.v1alpha1.service.SerfService;
import io.kserf.api.v1alpha1.service.SerfServiceStatus;
import io.kserf.operator.common.resources.Conditions;
import io.kserf.operator.common.resources.Problem;
import io.kserf.operator.common.util.Listing;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Computes the status of a SerfService. Pure. */
final class ServiceStatusFactory {
  private static final String NO_MATCHING_MEMBER = "NoMatchingMember";
  private static final int MAX_NAMES_LISTED = 10;

  private final SerfServiceStatus previous;
  private final @Nullable Long generation;
  private final String serviceName;
  private final Instant now;

  ServiceStatusFactory(SerfService service, String serviceName, Instant now) {
    this.previous = Objects.requireNonNullElse(service.getStatus(), SerfServiceStatus.empty());
    this.generation = service.getMetadata().getGeneration();
    this.serviceName = serviceName;
    this.now = now;
  }

  /** Whether the endpoints may be out of date. */
  static boolean hasProblem(SerfServiceStatus status) {
    return status
        .condition(Conditions.READY)
        .filter(ready -> !ready.isTrue() && !ready.reason().equals(NO_MATCHING_MEMBER))
        .isPresent();
  }

  /** The status after a problem that left the endpoints unchanged. */
  SerfServiceStatus failed(Problem problem) {
    return new SerfServiceStatus(
        generation, serviceName, previous.endpoints(), conditions().setNotReady(problem).list());
  }

  /** The status after all endpoints were removed. */
  SerfServiceStatus withdrawn(Problem problem) {
    return new SerfServiceStatus(
        generation, serviceName, null, conditions().setNotReady(problem).list());
  }

  /** The status after the endpoints were brought up to date. */
  SerfServiceStatus published(EndpointSelection selection) {
    var endpoints =
        new SerfServiceStatus.Endpoints(
            selection.ready(), selection.leaving(), selection.unusable().size());
    var message =
        "%d members are endpoints of Service %s".formatted(selection.ready(), serviceName)
            + (selection.leaving() > 0 ? ", %d are leaving".formatted(selection.leaving()) : "")
            + describeUnusable(selection);
    var conditions =
        selection.ready() > 0
            ? conditions()
                .setReady(selection.unusable().isEmpty() ? "Published" : "PartlyPublished", message)
            : conditions().setNotReady(Problem.temporary(NO_MATCHING_MEMBER, message));
    return new SerfServiceStatus(generation, serviceName, endpoints, conditions.list());
  }

  private static String describeUnusable(EndpointSelection selection) {
    if (selection.unusable().isEmpty()) {
      return "";
    }
    var reasons =
        selection.unusable().entrySet().stream()
            .map(member -> "%s: %s".formatted(member.getKey(), member.getValue()))
            .toList();
    return "; %d cannot be endpoints: %s"
        .formatted(reasons.size(), Listing.ofFirst(MAX_NAMES_LISTED, reasons, "; "));
  }

  private Conditions conditions() {
    return new Conditions(previous.conditions(), generation, now);
  }
}
