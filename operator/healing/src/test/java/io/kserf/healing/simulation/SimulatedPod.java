package io.kserf.healing.simulation;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceSpec;
import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointConditions;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.kserf.operator.common.resources.ResourceNames;
import java.util.List;

/**
 * A pod behind a Service. Its readiness is kept twice: as it is, and as it would be in the same run
 * without Kserf, where only the kubelet and the controller-manager write it.
 */
final class SimulatedPod {
  static final String NAMESPACE = "default";

  final String service;
  final SimulatedMachine machine;
  final boolean isInterchangeable;
  boolean isReady = true;
  boolean isReadyWithoutKserf = true;
  private String reason = "";
  private long version;

  SimulatedPod(String service, SimulatedMachine machine, boolean isInterchangeable) {
    this.service = service;
    this.machine = machine;
    this.isInterchangeable = isInterchangeable;
  }

  String uid() {
    return service + "-" + machine.uid;
  }

  void setByKubernetes(boolean ready) {
    isReadyWithoutKserf = ready;
    if (ready != isReady) {
      setByKserf(ready, "");
    }
  }

  void setByKserf(boolean ready, String newReason) {
    isReady = ready;
    reason = newReason;
    version++;
  }

  void reportRestart() {
    version++;
  }

  boolean isUnchangedSince(Pod read) {
    return ResourceNames.versionOf(read) == version;
  }

  Pod toPod() {
    var owner = new OwnerReference();
    owner.setKind(isInterchangeable ? "ReplicaSet" : "StatefulSet");
    owner.setController(true);
    var pod = new Pod();
    pod.setMetadata(new ObjectMeta());
    pod.getMetadata().setNamespace(NAMESPACE);
    pod.getMetadata().setName(uid());
    pod.getMetadata().setUid(uid());
    pod.getMetadata().setResourceVersion(Long.toString(version));
    pod.getMetadata().setOwnerReferences(List.of(owner));
    pod.setSpec(new PodSpec());
    pod.setStatus(new PodStatus());
    pod.getStatus()
        .setConditions(
            List.of(condition("Ready", isReady, reason), condition("ContainersReady", true, "")));
    return pod;
  }

  private static PodCondition condition(String type, boolean isTrue, String reason) {
    var condition = new PodCondition();
    condition.setType(type);
    condition.setStatus(isTrue ? "True" : "False");
    condition.setReason(reason);
    return condition;
  }

  /** The Service of this name. */
  static Service service(String name) {
    var service = new Service();
    service.setMetadata(new ObjectMeta());
    service.getMetadata().setName(name);
    service.setSpec(new ServiceSpec());
    return service;
  }

  /** The slice that the controller-manager writes for the pods of one Service. */
  static EndpointSlice slice(List<SimulatedPod> pods) {
    var slice = new EndpointSlice();
    slice.setMetadata(new ObjectMeta());
    slice.getMetadata().setName(pods.getFirst().service);
    slice.setAddressType("IPv4");
    slice.setEndpoints(pods.stream().map(SimulatedPod::toEndpoint).toList());
    return slice;
  }

  private Endpoint toEndpoint() {
    var endpoint = new Endpoint();
    endpoint.setNodeName(machine.name);
    endpoint.setConditions(new EndpointConditions(isReady, isReady, false));
    endpoint.setTargetRef(new ObjectReference());
    endpoint.getTargetRef().setUid(uid());
    return endpoint;
  }
}
