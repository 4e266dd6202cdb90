package io.kserf.operator.healing.steps;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.NamespaceableResource;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import io.kserf.api.v1alpha1.healing.HealingJob;
import io.kserf.api.v1alpha1.healing.HealingStep;
import io.kserf.api.v1alpha1.healing.SerfHealingSpecBuilder;
import io.kserf.healing.Healings;
import io.kserf.healing.actions.steps.HookRequest;
import io.kserf.healing.actions.steps.StepOutcome;
import io.kserf.healing.actions.steps.StepRequest;
import io.kserf.healing.evidence.Timings;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class JobFactoryTest {
  private static final String TEMPLATE =
      """
      spec:
        restartPolicy: Never
        affinity:
          nodeAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
              nodeSelectorTerms:
                - matchExpressions: [{key: a, operator: Exists}]
                - matchExpressions: [{key: b, operator: Exists}]
        containers:
          - {name: power, image: example.org/off, env: [{name: HOST, value: $(KSERF_ADDRESS)}]}
      """;

  private Instant now = Instant.parse("2026-01-01T12:00:00Z");
  private final HealingJob job =
      new HealingJob(new KubernetesSerialization().unmarshal(TEMPLATE, PodTemplateSpec.class));

  private HookRequest request(String node, Instant begun) {
    var healing = Healings.of(Healings.policy("steps: [{cordon: {}}]"), node, now);
    healing.setSpec(
        SerfHealingSpecBuilder.builder(healing.getSpec())
            .steps(List.of(HealingStep.of(job)))
            .build());
    var observedAt = now;
    return new StepRequest(
            healing,
            0,
            false,
            Optional.empty(),
            Set.of(),
            begun,
            () -> Timings.isRecent(observedAt, now),
            () -> now)
        .toHook();
  }

  @Test
  void theSameStepHasTheSameJobAndARepeatedStepHasAnother() {
    var first = JobFactory.of(job, request("n1", Instant.EPOCH));

    assertThat(JobFactory.of(job, request("n1", Instant.EPOCH))).isEqualTo(first);
    assertThat(JobFactory.of(job, request("n2", Instant.EPOCH)).getMetadata().getName())
        .isNotEqualTo(first.getMetadata().getName());
    assertThat(
            JobFactory.of(job, request("n1", Instant.EPOCH.plusMillis(1))).getMetadata().getName())
        .isNotEqualTo(first.getMetadata().getName());
    assertThat(first.getSpec().getActiveDeadlineSeconds()).isEqualTo(120);
  }

  @Test
  void containersGetTheNodeInTheirEnvironmentAndRunElsewhere() {
    var pod = JobFactory.of(job, request("n1", Instant.EPOCH)).getSpec().getTemplate().getSpec();

    assertThat(pod.getContainers().getFirst().getEnv())
        .extracting(EnvVar::getName, EnvVar::getValue)
        .containsExactly(
            tuple("KSERF_ADDRESS", "10.0.0.1"),
            tuple("KSERF_MEMBER", "n1"),
            tuple("KSERF_NODE", "n1"),
            tuple("HOST", "$(KSERF_ADDRESS)"));
    assertThat(
            pod.getAffinity()
                .getNodeAffinity()
                .getRequiredDuringSchedulingIgnoredDuringExecution()
                .getNodeSelectorTerms())
        .hasSize(2)
        .allSatisfy(
            term -> {
              assertThat(term.getMatchExpressions()).hasSize(1);
              assertThat(term.getMatchFields().getFirst().getValues()).containsExactly("n1");
            });
  }

  /** The API server reports what is wrong with it. */
  @Test
  void anInvalidTemplateIsPassedOnUnchanged() {
    var serialization = new KubernetesSerialization();
    var odd =
        serialization.unmarshal(
            """
            template:
              spec: {restartPolicy: Never, containers: [{name: a, image: a, command: sh}]}
            """,
            HealingJob.class);

    var text = serialization.asJson(JobFactory.of(odd, request("n1", Instant.EPOCH)));

    assertThat(text).contains("\"command\":\"sh\"");
    assertThat(serialization.clone(odd)).isEqualTo(odd);
  }

  /** The node may be back, and the Job would turn it off. */
  @Test
  void noJobIsCreatedOnOutdatedEvidence() {
    var made = new ArrayList<String>();
    Function<Duration, KubernetesClient> answeringAfter =
        pause ->
            proxy(
                KubernetesClient.class,
                any ->
                    proxy(
                        NamespaceableResource.class,
                        method -> {
                          made.add(method);
                          now = now.plus(pause);
                          return null; // There is none yet.
                        }));

    var late = new JobExecutor(answeringAfter.apply(Duration.ofSeconds(6)));
    assertThat(late.execute(JobFactory.of(job, request("n1", now)), request("n1", now)))
        .isEqualTo(StepRequest.OUTDATED);
    assertThat(made).containsExactly("get");

    var inTime = new JobExecutor(answeringAfter.apply(Duration.ofSeconds(1)));
    assertThat(inTime.execute(JobFactory.of(job, request("n1", now)), request("n1", now)))
        .isInstanceOf(StepOutcome.Running.class);
    assertThat(made).containsExactly("get", "get", "create");
  }

  private static <T> T proxy(Class<T> type, Function<String, @Nullable Object> answer) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) -> answer.apply(method.getName())));
  }
}
