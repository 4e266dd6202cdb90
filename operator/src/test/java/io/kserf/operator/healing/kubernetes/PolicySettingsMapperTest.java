package io.kserf.operator.healing.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.IntOrString;
import io.kserf.api.v1alpha1.HealingEvidence;
import io.kserf.api.v1alpha1.HealingLimits;
import java.util.List;
import org.junit.jupiter.api.Test;

class PolicySettingsMapperTest {
  /** https://github.com/kubernetes-sigs/cluster-api/issues/12904: 20% of three was none. */
  @Test
  void aPercentageOfNodesIsRoundedUp() {
    var policy =
        Policies.with(
            spec -> spec.limits(new HealingLimits(new IntOrString("20%"), null, null, null)));

    assertThat(PolicySettingsMapper.of(policy, 3).maxUnhealthy()).isEqualTo(1);
    assertThat(PolicySettingsMapper.of(policy, 10).maxUnhealthy()).isEqualTo(2);
    assertThat(PolicySettingsMapper.of(policy, 11).maxUnhealthy()).isEqualTo(3);
  }

  @Test
  void onlyAPolicyWithFurtherAddressesRequiresASilentPort() {
    var evidence = new HealingEvidence(null, null, null, null, List.of("storage"));
    var withStorage = Policies.with(spec -> spec.evidence(evidence));

    assertThat(PolicySettingsMapper.of(withStorage, 3).requiresSilentPort()).isTrue();
    assertThat(PolicySettingsMapper.of(Policies.with(_ -> {}), 3).requiresSilentPort()).isFalse();
  }
}
