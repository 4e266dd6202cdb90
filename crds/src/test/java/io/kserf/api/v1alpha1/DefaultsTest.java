package io.kserf.api.v1alpha1;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apiextensions.v1.JSONSchemaProps;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.kserf.api.v1alpha1.cluster.Encryption;
import io.kserf.api.v1alpha1.cluster.Ports;
import io.kserf.api.v1alpha1.cluster.Seeds;
import io.kserf.api.v1alpha1.cluster.SerfClusterSpec;
import io.kserf.api.v1alpha1.cluster.SerfClusterStatus;
import org.junit.jupiter.api.Test;

class DefaultsTest {
  private final KubernetesSerialization serialization = new KubernetesSerialization();

  @Test
  void anEmptySpecMeansTheSameInJavaAsTheSchemasDefaults() {
    var bySchema = defaulted(JsonNodeFactory.instance.objectNode(), specSchema("serfclusters"));

    assertThat(serialization.convertValue(bySchema, SerfClusterSpec.class))
        .isEqualTo(SerfClusterSpec.defaults());
    assertThat(serialization.unmarshal("{}", SerfClusterSpec.class))
        .isEqualTo(SerfClusterSpec.defaults());
  }

  @Test
  void emptyPartsMeanTheirDefaultsToo() {
    var text = "{\"ports\":{},\"encryption\":{},\"seeds\":{},\"agent\":{\"resources\":{}}}";

    var spec = serialization.unmarshal(text, SerfClusterSpec.class);

    assertThat(spec.ports()).isEqualTo(Ports.DEFAULT);

    assertThat(spec.encryption()).isEqualTo(Encryption.MANAGED);
    assertThat(spec.seeds()).isEqualTo(Seeds.DEFAULT);
  }

  @Test
  void anEmptySelectorIsKeptSinceItTakesEveryNode() {
    var spec =
        serialization.unmarshal("{\"nodeSelector\":{},\"tolerations\":[]}", SerfClusterSpec.class);

    assertThat(spec.nodeSelector().matchLabels()).isEmpty();
    assertThat(serialization.asJson(spec)).contains("\"nodeSelector\":{}", "\"tolerations\":[]");
  }

  @Test
  void aFieldOfANewerVersionIsIgnored() {
    var spec =
        serialization.unmarshal(
            "{\"suspend\":true,\"rotation\":{\"interval\":\"1h\"}}", SerfClusterSpec.class);

    assertThat(spec.suspend()).isTrue();
  }

  @Test
  void aStatusIsWrittenAsItIsRead() {
    var text =
        """
        {"observedGeneration":2,"memberCounts":{"alive":1,"leaving":0,"failed":0,"left":0,"total":1,"external":0},\
        "members":[{"name":"b","address":"10.0.0.1:7946","status":"Failed",\
        "lastTransitionTime":"2026-01-01T00:00:00Z","tags":{"a":"1","b":"2"}}],"reason":"R",\
        "conditions":[{"type":"Ready","status":"True","observedGeneration":2,\
        "lastTransitionTime":"2026-01-01T00:00:00Z","reason":"R","message":"m"}]}""";

    assertThat(serialization.asJson(serialization.unmarshal(text, SerfClusterStatus.class)))
        .isEqualTo(text);
  }

  private JSONSchemaProps specSchema(String plural) {
    var crd =
        serialization.unmarshal(
            CrdManifests.generate().get(plural + ".yaml"), CustomResourceDefinition.class);
    return crd.getSpec()
        .getVersions()
        .getFirst()
        .getSchema()
        .getOpenAPIV3Schema()
        .getProperties()
        .get("spec");
  }

  /** Applies defaults like the API server: first to absent fields, and then within them. */
  private static JsonNode defaulted(JsonNode value, JSONSchemaProps schema) {
    if (schema.getProperties() != null && value instanceof ObjectNode object) {
      schema
          .getProperties()
          .forEach(
              (name, property) -> {
                if (!object.has(name) && property.getDefault() != null) {
                  object.set(name, property.getDefault().deepCopy());
                }
                if (object.has(name)) {
                  object.set(name, defaulted(object.get(name), property));
                }
              });
    }
    return value;
  }
}
