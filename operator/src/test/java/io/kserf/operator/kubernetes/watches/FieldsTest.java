package io.kserf.operator.kubernetes.watches;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonFactory;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.api.model.WatchEvent;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.kserf.api.v1alpha1.messages.SerfEvent;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class FieldsTest {
  @Test
  void onlyTheIdentityAndTheSelectedFieldsAreRead() throws IOException {
    var fields = Fields.of("metadata.labels.kserf.io/a", "spec.containers.ports");
    var object =
        """
    {"metadata": {"name": "a", "labels": {"kserf.io/a": "1", "b": "2"}, "finalizers": ["f"]},
     "spec": {"containers": [{"image": "i"}, {"image": "i", "ports": [{"port": 1}, {}]}]}, "data": {"k": "v"}}""";

    assertThat(read(fields, object))
        .isEqualTo(
            """
    {"metadata":{"name":"a","labels":{"kserf.io/a":"1"}},"spec":{"containers":[{"ports":[{"port":1},{}]}]}}""");
  }

  @Test
  void aFieldThatIsTooLargeIsNamedAndTheOtherFieldsAreKept() throws IOException {
    var large = "{\"list\": [" + "\"value\", ".repeat(Fields.MAX_SIZE / 8) + "{}]}";
    var object =
        "{\"metadata\": {}, \"spec\": {\"a\": 1, \"b\": %s, \"c\": true}}".formatted(large);

    assertThat(read(Fields.of("spec"), object))
        .isEqualTo("{\"metadata\":{\"omitted\":\"spec.b\"},\"spec\":{\"a\":1,\"c\":true}}");
    assertThat(read(Fields.ALL, object)).isEqualToIgnoringWhitespace(object);
  }

  @Test
  void aWatchSurvivesAMalformedObjectAndRecognizesAnExpiredVersion() {
    try (var client = new KubernetesClientBuilder().withConfig(Config.empty()).build()) {
      var serialization =
          Fields.of("spec", "status")
              .trimmingClient(SerfEvent.class, client)
              .getKubernetesSerialization();

      var added =
          serialization.unmarshal(
              """
     {"type": "ADDED", "object": {"metadata": {}, "status": {"phase": "Other"}}}""",
              WatchEvent.class);
      var error =
          serialization.unmarshal(
              """
     {"type": "ERROR", "object": {"code": 410}}""",
              WatchEvent.class);

      assertThat(Fields.omittedFrom((SerfEvent) added.getObject())).contains("status");
      assertThat(((Status) error.getObject()).getCode()).isEqualTo(410);
    }
  }

  private static String read(Fields fields, String json) throws IOException {
    try (var parser = new JsonFactory().createParser(json)) {
      parser.nextToken();
      return fields.read(parser).toString();
    }
  }
}
