package io.kserf.operator.runtime;

import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.api.v1alpha1.handler.SerfHandler;
import io.kserf.api.v1alpha1.healing.SerfFence;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.api.v1alpha1.members.SerfMemberSlice;
import io.kserf.api.v1alpha1.messages.SerfEvent;
import io.kserf.api.v1alpha1.messages.SerfQuery;
import io.kserf.api.v1alpha1.service.SerfService;
import io.quarkus.runtime.annotations.RegisterForReflection;

/**
 * Lets Jackson read and write the custom resources, and the types of their fields, in a native
 * executable. Their own module does not depend on Quarkus.
 */
@RegisterForReflection(
    targets = {
      SerfCluster.class,
      SerfHandler.class,
      SerfHealing.class,
      SerfHealingPolicy.class,
      SerfMemberSlice.class,
      SerfEvent.class,
      SerfFence.class,
      SerfQuery.class,
      SerfService.class
    },
    classNames = "io.kserf.api.v1alpha1.healing.HealingJob$TemplateReader",
    registerFullHierarchy = true)
final class ApiReflection {
  private ApiReflection() {}
}
