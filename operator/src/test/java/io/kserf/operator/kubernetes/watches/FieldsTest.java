package io.kserf.operator.kubernetes.watches;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonFactory;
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

  private static String read(Fields fields, String json) throws IOException {
    try (var parser = new JsonFactory().createParser(json)) {
      parser.nextToken();
      return fields.read(parser).toString();
    }
  }
}
