package io.kserf.operator.kubernetes.apiserver;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonMappingException;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.AggregatedOperatorException;
import io.kserf.operator.common.resources.Problem;
import io.vertx.core.VertxException;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Classifies API server errors and describes them in one line. Objects that the API server or a
 * library quotes are omitted, because they may contain passwords.
 */
public final class ApiServerErrors {
  private static final int MAX_CAUSES = 10;
  private static final int TOO_MANY_REQUESTS = 429;

  /** The status codes for an invalid object, or for a denial by a webhook, RBAC or a quota. */
  private static final Set<Integer> REJECTION_CODES = Set.of(400, 403, 422);

  /**
   * Matches a map or list that a rejection quotes. Single values are kept, because they are short
   * and help to find the field.
   */
  private static final Pattern CITED_OBJECT =
      Pattern.compile("(Invalid value: )[^\"\\s]*[{\\[].*[}\\]]: ");

  public static final String PERMISSIONS_ADVICE =
      "upgrade the Helm release or apply the current manifests to grant the operator its permissions";

  private ApiServerErrors() {}

  /**
   * Returns the API server's message if there is one, and otherwise describes the connection error.
   */
  public static String of(Throwable failure) {
    var causes = causes(failure);
    return causes.stream()
        .flatMap(
            cause ->
                cause instanceof KubernetesClientException refusal && refusal.getStatus() != null
                    ? Stream.of(messageOf(refusal.getStatus()))
                    : Stream.empty())
        .findFirst()
        .map(message -> CITED_OBJECT.matcher(firstLine(message)).replaceAll("$1"))
        .map(message -> "the API server refuses: " + message)
        .map(
            message -> isMissingPermission(failure) ? message + ": " + PERMISSIONS_ADVICE : message)
        .orElseGet(() -> summary(causes.getLast()));
  }

  /** Some responses have no message, such as those of proxies. */
  private static String messageOf(Status status) {
    return Optional.ofNullable(status.getMessage())
        .or(() -> Optional.ofNullable(status.getReason()))
        .orElseGet(() -> "status " + status.getCode());
  }

  private static String summary(Throwable cause) {
    return cause.getClass().getSimpleName()
        + ": "
        + (cause instanceof JsonProcessingException unreadable
            ? "an object cannot be read" + placeOf(unreadable)
            : firstLine(cause.getMessage()));
  }

  private static String placeOf(JsonProcessingException unreadable) {
    return unreadable instanceof JsonMappingException mapping
        ? mapping.getPath().stream()
            .map(
                step ->
                    step.getFieldName() == null
                        ? "[%d]".formatted(step.getIndex())
                        : "." + step.getFieldName())
            .collect(Collectors.joining("", " at ", ""))
        : "";
  }

  /** Whether the API server or the network to it has failed, and not the operator itself. */
  public static boolean isApiServerError(Throwable failure) {
    return causes(failure).stream()
        .anyMatch(
            cause ->
                cause instanceof KubernetesClientException
                    || cause instanceof IOException
                    || cause instanceof TimeoutException
                    || cause instanceof VertxException);
  }

  /**
   * Whether the API server could not be reached. A timeout does not count: the API server may have
   * waited for an admission webhook.
   */
  public static boolean isUnreachable(Throwable failure) {
    return causes(failure).stream()
        .anyMatch(
            cause -> cause instanceof SocketException || cause instanceof UnknownHostException);
  }

  /** The problem to report if the operator's roles do not allow a request. */
  public static Optional<Problem> missingPermission(Throwable failure) {
    return isMissingPermission(failure)
        ? Optional.of(Problem.permanent("Forbidden", of(failure)))
        : Optional.empty();
  }

  /** Admission policies and quotas use the same status code, but different messages. */
  private static boolean isMissingPermission(Throwable failure) {
    return causes(failure).stream()
        .anyMatch(
            cause ->
                cause instanceof KubernetesClientException refusal
                    && refusal.getCode() == HttpURLConnection.HTTP_FORBIDDEN
                    && String.valueOf(refusal.getMessage()).contains("is forbidden: User "));
  }

  /**
   * The problem to report if the API server rejected an object, or if an admission webhook hangs or
   * fails. Rethrows any other failure.
   *
   * @param kind of the resource that the object is written for
   */
  public static Problem problemOrRethrow(KubernetesClientException failure, String kind) {
    var missingPermission = missingPermission(failure);
    if (missingPermission.isPresent()) {
      return missingPermission.get();
    }
    if (isRejection(failure)) {
      return Problem.permanent(
          "ObjectRejected",
          "%s; correct the spec of this %s, or contact the owner of the rule that rejects it"
              .formatted(of(failure), kind));
    }
    // Webhooks may take as long as the client waits for an answer.
    if (isWebhookFailure(failure) || isTimeout(failure)) {
      return Problem.temporary(
          "ObjectRejected",
          of(failure) + "; the operator will retry; check whether an admission webhook hangs");
    }
    throw failure;
  }

  /** Whether the object is invalid, or was denied by admission control or RBAC. */
  public static boolean isRejection(KubernetesClientException failure) {
    return REJECTION_CODES.contains(failure.getCode());
  }

  /** Whether server-side apply rejected a field that is missing from the installed CRD. */
  public static boolean isUnknownField(KubernetesClientException failure) {
    return String.valueOf(failure.getMessage()).contains("field not declared in schema");
  }

  /**
   * Whether the same request may succeed a moment later: it got no answer, or the API server was
   * overloaded or had an internal error. A webhook that cannot be called is a refusal.
   */
  public static boolean isTransient(KubernetesClientException failure) {
    int code = failure.getCode();
    return code <= 0
        || code == TOO_MANY_REQUESTS
        || (code >= HttpURLConnection.HTTP_INTERNAL_ERROR && !isWebhookFailure(failure));
  }

  /** Whether the client has given up waiting for an answer. */
  public static boolean isTimeout(Throwable failure) {
    return causes(failure).stream().anyMatch(TimeoutException.class::isInstance);
  }

  private static boolean isWebhookFailure(KubernetesClientException failure) {
    return failure.getCode() == HttpURLConnection.HTTP_INTERNAL_ERROR
        && of(failure).contains("failed calling webhook");
  }

  /** The failure, followed by its chain of causes. */
  public static List<Throwable> causes(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, ApiServerErrors::cause)
        .limit(MAX_CAUSES)
        .toList();
  }

  private static @Nullable Throwable cause(Throwable failure) {
    return failure instanceof AggregatedOperatorException all
        ? all.getAggregatedExceptions().values().stream().findFirst().orElse(null)
        : failure.getCause();
  }

  private static String firstLine(@Nullable String text) {
    return Optional.ofNullable(text)
        .flatMap(all -> all.lines().findFirst())
        .orElse("no reason given");
  }
}
