package io.kserf.interop;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Runs both programs with arguments that need no agent, or with an address where no agent listens.
 * The exit code, stdout and stderr must match HashiCorp's, except for documented differences.
 */
class SameMessagesIT {
  @TestFactory
  Stream<DynamicTest> theyPrintTheSameWithoutAnAgent() {
    return CommandCases.withoutAnAgent()
        .map(
            command ->
                dynamicTest(
                    command.toString(),
                    () -> {
                      var results = new LinkedHashMap<String, CommandRun.Result>();
                      for (Binary program : List.of(Binary.SERF, Binary.KSERF)) {
                        results.put(program.name(), command.run(program, Map.of(), Map.of()));
                      }
                      command.assertAlike(results);
                    }));
  }

  @ParameterizedTest
  @EnumSource
  void everyDifferenceIsListedWithItsReason(Difference difference) {
    assertThat(difference.isListed()).isTrue();
  }
}
