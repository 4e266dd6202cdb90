package io.kserf.operator.runtime;

import io.kserf.operator.kubernetes.apiserver.ApiServerErrors;
import io.quarkus.logging.LoggingFilter;
import java.util.List;
import java.util.Objects;
import java.util.logging.Filter;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Logs API server errors in one line, without the client's stack trace. The operator's own errors
 * keep their stack trace, but library messages are redacted, because they may quote whole objects
 * that contain passwords.
 */
@LoggingFilter(name = "outages")
public final class ApiServerErrorLogFilter implements Filter {
  private static final List<String> QUOTING_PACKAGES =
      List.of("com.fasterxml.jackson.", "io.fabric8.", "io.javaoperatorsdk.");

  @Override
  public boolean isLoggable(LogRecord entry) {
    var failure = entry.getThrown();
    if (failure == null || entry.getLevel().intValue() < Level.WARNING.intValue()) {
      return true;
    }
    var causes = ApiServerErrors.causes(failure);
    var quotes =
        causes.stream()
            .filter(ApiServerErrorLogFilter::mayQuoteObject)
            .map(Throwable::getMessage)
            .filter(Objects::nonNull)
            .toList();
    entry.setMessage(redact(quotes, entry.getMessage()));
    if (ApiServerErrors.isApiServerError(failure)) {
      entry.setMessage(entry.getMessage() + ": " + ApiServerErrors.of(failure));
      entry.setThrown(null);
    } else if (!quotes.isEmpty()) {
      @Nullable Trace trace = null;
      for (var cause : causes.reversed()) {
        trace = new Trace(redact(quotes, cause.toString()), cause.getStackTrace(), trace);
      }
      entry.setThrown(trace);
    }
    return true;
  }

  private static boolean mayQuoteObject(Throwable failure) {
    return Stream.concat(
            Stream.of(failure.getClass().getName()),
            Stream.of(failure.getStackTrace()).limit(1).map(StackTraceElement::getClassName))
        .anyMatch(name -> QUOTING_PACKAGES.stream().anyMatch(name::startsWith));
  }

  /** Exceptions repeat the message of their cause. */
  private static String redact(List<String> quotes, String text) {
    var redacted = text;
    for (var quote : quotes) {
      redacted = redacted.replace(quote, "…");
    }
    return redacted;
  }

  /** Prints like the exception that it replaces. */
  private static final class Trace extends Exception {
    private static final long serialVersionUID = 1L;

    Trace(String text, StackTraceElement[] stack, @Nullable Trace cause) {
      super(text, cause);
      setStackTrace(stack);
    }

    @Override
    public String toString() {
      return String.valueOf(getMessage());
    }
  }
}
