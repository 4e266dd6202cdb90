package io.kserf.operator.runtime;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.deser.std.StringDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import io.quarkus.kubernetes.client.KubernetesClientObjectMapperCustomizer;
import jakarta.inject.Singleton;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Interns short strings in Kubernetes objects. Thousands of nodes have the same label values, and
 * each node's name also appears in its pod, its Lease and the member slices.
 */
@Singleton
final class StringInterning implements KubernetesClientObjectMapperCustomizer {
  /** The maximum length of a label value. Longer strings are rarely kept. */
  private static final int MAX_LENGTH = 63;

  @Override
  public void customize(ObjectMapper mapper) {
    mapper.registerModule(new SimpleModule().addDeserializer(String.class, new Deserializer()));
  }

  private static final class Deserializer extends StringDeserializer {
    @Override
    public @Nullable String deserialize(JsonParser parser, DeserializationContext context)
        throws IOException {
      String text = super.deserialize(parser, context);
      return text == null || text.length() > MAX_LENGTH ? text : text.intern();
    }
  }
}
