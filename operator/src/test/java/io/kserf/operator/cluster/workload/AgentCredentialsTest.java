package io.kserf.operator.cluster.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.operator.cluster.members.SampleMembers;
import org.junit.jupiter.api.Test;

class AgentCredentialsTest {
  @Test
  void toStringContainsNeitherKeysNorTheToken() {
    assertThat(SampleMembers.credentials().toString()).doesNotContain(SampleMembers.KEY, "token");
  }
}
