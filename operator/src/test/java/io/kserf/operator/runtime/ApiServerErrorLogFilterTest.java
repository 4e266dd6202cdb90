package io.kserf.operator.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.WatcherException;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.operator.kubernetes.apiserver.ApiServerErrors;
import io.vertx.core.http.HttpClosedException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import org.junit.jupiter.api.Test;

class ApiServerErrorLogFilterTest {
  private static final String SECRET = "hunter2";

  @Test
  void aBrokenConnectionIsLoggedInOneLine() {
    var entry =
        logged(
            Level.WARNING,
            new CompletionException(new HttpClosedException("Connection was closed")));

    assertThat(entry.getMessage())
        .isEqualTo("no list, will retry: HttpClosedException: Connection was closed");
    assertThat(entry.getThrown()).isNull();
  }

  @Test
  void anApiServerThatAcceptsNoConnectionInTimeIsLoggedInOneLine() {
    var entry = logged(Level.WARNING, new CompletionException(new TimeoutException("10000 ms")));

    assertThat(entry.getMessage()).endsWith(": TimeoutException: 10000 ms");
    assertThat(entry.getThrown()).isNull();
  }

  @Test
  void aFaultOfTheOperatorKeepsItsStackTrace() {
    var fault = new IllegalStateException("impossible");

    assertThat(logged(Level.WARNING, fault).getThrown()).isSameAs(fault);
  }

  @Test
  void atLogLevelFineNothingIsFilteredOut() {
    var outage = new KubernetesClientException("refused");

    assertThat(logged(Level.FINE, outage).getThrown()).isSameAs(outage);
  }

  @Test
  void anObjectThatCannotBeReadIsNotCited() {
    var unreadable =
        catchThrowable(
            () ->
                new KubernetesSerialization()
                    .unmarshal(
                        """
                        {"spec": {"trigger": {"lease": "%s"}, "steps": "%s"}}
                        """
                            .formatted(SECRET, SECRET),
                        SerfHealingPolicy.class));

    assertThat(text(logged(Level.WARNING, unreadable)))
        .doesNotContain(SECRET)
        .contains("an object cannot be read at .spec.");
  }

  @Test
  void aWatchDoesNotCiteWhatItCannotRead() {
    var body = "{\"env\": [{\"name\": \"PASSWORD\", \"value\": \"%s\"}]}".formatted(SECRET);
    var failure = new WatcherException("Invalid object received: " + body, null, body);
    var wrapped = new CompletionException(new IllegalStateException(failure));

    var entry = logged(Level.SEVERE, wrapped);

    assertThat(text(entry))
        .doesNotContain(SECRET)
        .contains("CompletionException", "WatcherException", "ApiServerErrorLogFilterTest.java");
    var repeated = new LogRecord(Level.SEVERE, "handler failed: " + failure.getMessage());
    repeated.setThrown(failure);
    new ApiServerErrorLogFilter().isLoggable(repeated);
    assertThat(text(repeated)).doesNotContain(SECRET).startsWith("handler failed: …");
  }

  @Test
  void anObjectThatTheApiServerRefusesIsNotCited() {
    var refusal =
        new KubernetesClientException(
            new StatusBuilder()
                .withCode(422)
                .withMessage(
                    "Job.batch \"heal\" is invalid: spec.template: Invalid value:"
                        + " core.PodTemplateSpec{Env:[]core.EnvVar{Name:\"A\", Value:\"%s\"}}: field is immutable"
                            .formatted(SECRET))
                .build());

    assertThat(ApiServerErrors.of(refusal))
        .isEqualTo(
            "the API server refuses: Job.batch \"heal\" is invalid: spec.template: Invalid value:"
                + " field is immutable");
  }

  @Test
  void aResponseWithoutAMessageIsReportedByItsReason() {
    var status = new StatusBuilder().withCode(429).withReason("TooManyRequests").build();

    assertThat(ApiServerErrors.of(new KubernetesClientException(status)))
        .isEqualTo("the API server refuses: TooManyRequests");
  }

  @Test
  void aSingleValueThatIsRefusedIsNamed() {
    var words = "spec.ports[0]: Invalid value: \"no port\": use {1..65535}: or a name";
    var refusal =
        new KubernetesClientException(new StatusBuilder().withCode(422).withMessage(words).build());

    assertThat(ApiServerErrors.of(refusal)).endsWith(words);
  }

  private static String text(LogRecord entry) {
    var text = new StringWriter();
    if (entry.getThrown() != null) {
      entry.getThrown().printStackTrace(new PrintWriter(text, true));
    }
    return entry.getMessage() + "\n" + text;
  }

  private static LogRecord logged(Level level, Throwable thrown) {
    var entry = new LogRecord(level, "no list, will retry");
    entry.setThrown(thrown);
    assertThat(new ApiServerErrorLogFilter().isLoggable(entry)).as("nothing is hidden").isTrue();
    return entry;
  }
}
