package io.kserf.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.api.v1alpha1.messages.SerfQuery;
import io.kserf.api.v1alpha1.messages.SerfQueryStatus;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A machine that runs HashiCorp's serf joins the cluster, receives events and answers queries. */
@ExtendWith(OnCluster.class)
@Order(2)
final class OutsiderIT {
  private final Fleet fleet;

  OutsiderIT(Fleet fleet) {
    this.fleet = fleet;
  }

  @Test
  void eventsAndQueriesGoBothWays(@TempDir Path folder) {
    var received = folder.resolve("received");
    try (var serf =
        Outsider.join(
            fleet,
            folder,
            "-tag=role=node",
            "-event-handler=user:deploy=cat > " + received,
            "-event-handler=query:load=echo 0.42")) {
      fleet.apply("serfevent.yaml");
      fleet.times.until("SerfEvent created, received outside", () -> isIn(received, "v42"));

      var query = fleet.apply("serfquery.yaml");
      fleet.times.until(
          "SerfQuery created, answered from outside",
          () -> responses(query).stream().anyMatch(Outsider.NAME::equals));

      assertThat(serf.run("reachability")).contains("Successfully contacted all live nodes");
    } finally {
      // Events and queries are sent only once, so a later run on the same cluster needs new
      // objects.
      fleet.kubectl("delete", "serfevent/deploy-v42", "serfquery/load", "--ignore-not-found");
    }
  }

  private static boolean isIn(Path file, String text) {
    try {
      return Files.exists(file) && Files.readString(file).strip().equals(text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private List<String> responses(String query) {
    var status =
        fleet
            .api
            .resources(SerfQuery.class)
            .inNamespace(Fleet.NAMESPACE)
            .withName(query)
            .get()
            .getStatus();
    return status == null
        ? List.of()
        : status.responses().stream().map(SerfQueryStatus.Response::from).toList();
  }
}
