package io.kserf.operator.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.kserf.api.v1alpha1.cluster.SerfCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class FailureLogTest {
  private final List<String> lines = new ArrayList<>();
  private final Logger logger = Logger.getLogger(FailureLog.class.getName());
  private final Handler handler = new Collector();
  private Instant now = Instant.EPOCH;
  private final FailureLog log = new FailureLog(() -> now);

  @BeforeEach
  void listen() {
    logger.addHandler(handler);
  }

  @AfterEach
  void end() {
    logger.removeHandler(handler);
  }

  @Test
  void aFailureIsLoggedOnceInTenMinutesForEachObject() {
    for (int attempt = 1; attempt <= 5; attempt++) {
      fail("one", "no rights at port " + attempt);
    }
    fail("two", "no rights at port 1");
    fail("one", "no space");
    assertThat(lines)
        .containsExactly(
            "SerfCluster clusters/one: the API server refuses: no rights at port 1; trying again",
            "SerfCluster clusters/two: the API server refuses: no rights at port 1; trying again",
            "SerfCluster clusters/one: the API server refuses: no space; trying again");

    now = now.plus(Duration.ofMinutes(11));
    fail("one", "no space");
    assertThat(lines).hasSize(4);

    log.cleanupDone(new ResourceID("one", "clusters"), Map.of());
    fail("one", "no space");
    assertThat(lines).hasSize(5);
  }

  private void fail(String name, String words) {
    var cluster = new SerfCluster();
    cluster.getMetadata().setNamespace("clusters");
    cluster.getMetadata().setName(name);
    var status = new StatusBuilder().withCode(403).withMessage(words).build();
    log.reconciliationFailed(cluster, null, new KubernetesClientException(status), Map.of());
  }

  private final class Collector extends Handler {
    @Override
    public void publish(LogRecord entry) {
      if (entry.getLevel().intValue() >= Level.WARNING.intValue()) {
        lines.add(entry.getMessage());
      }
    }

    @Override
    public void flush() {}

    @Override
    public void close() {}
  }
}
