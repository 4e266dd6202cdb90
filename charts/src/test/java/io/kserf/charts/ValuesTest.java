package io.kserf.charts;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kserf.binaries.Repository;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Checks that the README and values.schema.json match values.yaml. To regenerate the README's table
 * from the comments in values.yaml:
 *
 * <pre>
 * ./mvnw -q -pl charts -am test -Dtest=ValuesTest -Dsurefire.failIfNoSpecifiedTests=false
 *     -Dkserf.charts.write=true</pre>
 */
class ValuesTest {
  private static final String TABLE = "## Values\n\n";

  @Test
  void theReadmeHasEveryValue() throws IOException {
    var readme = Rendered.CHART.resolve("README.md");
    var text = Repository.read(readme);
    var introduction = text.substring(0, text.indexOf(TABLE) + TABLE.length());

    GeneratedFile.assertCurrent(readme, introduction + ValuesTable.markdown(values()));
  }

  @Test
  void everyValueIsDescribed() {
    var described = ValuesTable.rows(values()).stream().map(ValuesTable.Row::path).toList();

    assertThat(leaves("", ValuesTable.parse(values())))
        .allSatisfy(leaf -> assertThat(described).as(leaf).anyMatch(leaf::startsWith));
  }

  @Test
  void theSchemaKnowsNoValueThatValuesYamlLacks() {
    var schema = ValuesTable.parse(Repository.read(Rendered.CHART.resolve("values.schema.json")));

    assertHas(ValuesTable.parse(values()), schema, "");
  }

  private static void assertHas(JsonNode values, JsonNode schema, String path) {
    for (var property : schema.path("properties").properties()) {
      var name = path + "/" + property.getKey();
      // Helm passes the parent's global values to every chart.
      if (!"/global".equals(name)) {
        assertThat(values.at(name).isMissingNode()).as(name + " is missing").isFalse();
        assertHas(values, property.getValue(), name);
      }
    }
  }

  private static List<String> leaves(String path, JsonNode node) {
    if (!node.isObject() || node.isEmpty()) {
      return List.of(path);
    }
    return node.properties().stream()
        .flatMap(
            field ->
                leaves(
                    path.isEmpty() ? field.getKey() : path + "." + field.getKey(), field.getValue())
                    .stream())
        .toList();
  }

  private static String values() {
    return Repository.read(Rendered.CHART.resolve("values.yaml"));
  }
}
