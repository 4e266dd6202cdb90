package io.kserf.operator.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.APIResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.api.v1alpha1.handler.SerfHandler;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.api.v1alpha1.members.SerfMemberSlice;
import io.kserf.api.v1alpha1.messages.SerfEvent;
import io.kserf.api.v1alpha1.messages.SerfQuery;
import io.kserf.api.v1alpha1.service.SerfService;
import io.kserf.operator.conditions.Problem;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Whether the API server's definitions of the custom resources are as new as this operator. With an
 * older one the API server silently drops newer fields. Thread-safe.
 */
public final class CrdVersionCheck {
  private static final Logger LOG = LoggerFactory.getLogger(CrdVersionCheck.class);
  private static final String MANIFESTS = "/io/kserf/api/manifests/";

  /** All custom resources. */
  public static final List<Class<? extends HasMetadata>> KINDS =
      List.of(
          SerfCluster.class,
          SerfEvent.class,
          SerfHandler.class,
          SerfHealing.class,
          SerfHealingPolicy.class,
          SerfMemberSlice.class,
          SerfQuery.class,
          SerfService.class);

  /** Every client of the API server may read this. */
  private static final String OPENAPI_PATH = "/openapi/v3/apis/kserf.io/v1alpha1";

  private static final String REMEDY =
      "helm upgrade, or kubectl apply -k crds/manifests, installs the current one";
  private static final Duration CHECK_INTERVAL = Duration.ofMinutes(10);
  private static final Duration CHECK_INTERVAL_WHILE_OUTDATED = Duration.ofSeconds(15);

  private final Clock clock;
  private final AtomicBoolean checking = new AtomicBoolean();
  private volatile Optional<Problem> problem = Optional.empty();
  private volatile Instant nextCheck = Instant.MIN;

  public CrdVersionCheck(Clock clock) {
    this.clock = clock;
  }

  /** The problem, if there is one. One thread checks now and then; others get the last result. */
  public Optional<Problem> problem(KubernetesClient client) {
    if (!clock.instant().isBefore(nextCheck) && checking.compareAndSet(false, true)) {
      try {
        check(client);
        nextCheck =
            clock
                .instant()
                .plus(problem.isPresent() ? CHECK_INTERVAL_WHILE_OUTDATED : CHECK_INTERVAL);
      } finally {
        checking.set(false);
      }
    }
    return problem;
  }

  private void check(KubernetesClient client) {
    try {
      var newProblem =
          missingCrd(client)
              .or(() -> missingField(client))
              .map(gap -> Problem.permanent("CrdOutdated", gap));
      if (!newProblem.equals(problem)) {
        LOG.warn(
            "{}", newProblem.map(Problem::message).orElse("the definitions are up to date now"));
      }
      problem = newProblem;
    } catch (KubernetesClientException e) {
      // The right to read them may have been removed. Everything else works without it.
      LOG.debug("the definitions cannot be compared", e);
    }
  }

  /** A message that names a kind without a definition, and the remedy. */
  public static Optional<String> missingCrd(KubernetesClient client) {
    var known =
        Optional.ofNullable(client.getApiResources("kserf.io/v1alpha1")).stream()
            .flatMap(found -> found.getResources().stream())
            .map(APIResource::getName)
            .toList();
    return KINDS.stream()
        .map(HasMetadata::getPlural)
        .filter(kind -> !known.contains(kind))
        .findFirst()
        .map(kind -> "the API server does not know %s: %s".formatted(kind, REMEDY));
  }

  /**
   * A message that names the first missing field, and the remedy. Schemas are published a moment
   * after their kinds.
   */
  private static Optional<String> missingField(KubernetesClient client) {
    var published = Optional.ofNullable(client.raw(OPENAPI_PATH)).flatMap(Json::read);
    for (var type : KINDS) {
      var wanted = manifest(HasMetadata.getPlural(type), client);
      var kind = wanted.at("/spec/names/kind").asText();
      var schema = wanted.at("/spec/versions/0/schema/openAPIV3Schema");
      var missing =
          published
              .flatMap(document -> Schemas.published(document, kind))
              .flatMap(known -> Schemas.missingField(schema, known));
      if (missing.isPresent()) {
        return Optional.of(
            "the API server's definition of %s is older than this operator and lacks %s: %s"
                .formatted(kind, missing.get(), REMEDY));
      }
    }
    return Optional.empty();
  }

  private static JsonNode manifest(String name, KubernetesClient client) {
    try (var file = SerfCluster.class.getResourceAsStream(MANIFESTS + name + ".yaml")) {
      return client
          .getKubernetesSerialization()
          .unmarshal(Objects.requireNonNull(file, name), JsonNode.class);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
