package io.kserf.serf.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.re2j.PatternSyntaxException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BoundedRegexTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "((a{1000}){1000}){1000}",
        "(a{100}){100,}",
        "(((((a{9}){9}){9}){9}){9}){9}",
        "(?:(?P<n>[^]({[:alpha:]\\]]{1000}){1,1000})",
        "(\\Q(\\E{1000}){1000}",
        "((\\x{61}|\\p{Greek}){1000})",
        "(((){1000}){1000}){1000}",
      })
  void expressionsThatCompileToMillionsOfStepsAreRefused(String expression) {
    assertThatThrownBy(() -> BoundedRegex.compile(expression))
        .isInstanceOf(PatternSyntaxException.class)
        .hasMessage("error parsing regexp: expression too large: `" + expression + "`");
  }

  @Test
  void lengthCountsToo() {
    assertThatThrownBy(() -> BoundedRegex.compile("a{1000}".repeat(20)))
        .hasMessageContaining("expression too large");
    assertThatThrownBy(() -> BoundedRegex.compile("\\pL".repeat(1000)))
        .hasMessageContaining("expression too large");
    assertThatThrownBy(() -> BoundedRegex.compile("[\\pL\\pN]".repeat(1000)))
        .hasMessageContaining("expression too large");
  }

  @Test
  void groupsWithinGroupsAreBounded() {
    assertThatThrownBy(() -> BoundedRegex.compile("(".repeat(5000) + "a" + ")".repeat(5000)))
        .hasMessageContaining("expression nests too deeply");
    assertThat(BoundedRegex.compile("(".repeat(50) + "a" + ")".repeat(50)).matches("a")).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "^web[0-9]{1,3}\\.(eu|us)-[a-z]+$",
        "a{1000}",
        "(a{30}){30}",
        "[a-z]{3}{x}",
        "\\Q{[(\\E",
        "[]({]",
        "x{,5}",
        "\\p{Greek}{2}",
        ""
      })
  void commonExpressionsAreAccepted(String expression) {
    assertThat(BoundedRegex.compile(expression).pattern()).isEqualTo(expression);
  }

  @ParameterizedTest
  @ValueSource(strings = {"(", "a)", "[", "\\", "[a", "x{2,1}", "x{2000}", "{1000}a"})
  void malformedExpressionsAreReportedByTheLibrary(String expression) {
    String why = "none";
    try {
      com.google.re2j.Pattern.compile(expression);
    } catch (PatternSyntaxException e) {
      why = e.getMessage();
    }
    String same = "none";
    try {
      BoundedRegex.compile(expression);
    } catch (PatternSyntaxException e) {
      same = e.getMessage();
    }
    assertThat(same).isEqualTo(why);
  }
}
