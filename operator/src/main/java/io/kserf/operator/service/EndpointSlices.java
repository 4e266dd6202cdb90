package io.kserf.operator.service;

import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointPortBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSliceBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.ForZone;
import io.kserf.api.v1alpha1.service.SerfService;
import io.kserf.operator.common.resources.ResourceNames;
import io.kserf.operator.kubernetes.SlicePartitioner;
import io.kserf.operator.service.EndpointSelection.MemberEndpoint;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Computes the desired EndpointSlices of a SerfService. Pure. */
final class EndpointSlices {
  /** The same slice size as the Kubernetes EndpointSlice controller uses. */
  static final int CAPACITY = 100;

  static final String SERVICE_LABEL = "kubernetes.io/service-name";
  static final String MANAGED_BY_LABEL = "endpointslice.kubernetes.io/managed-by";
  static final String MANAGED_BY = "kserf.io";

  /** The address type and ports in a slice's name are truncated to this length. */
  private static final int MAX_LABEL_LENGTH = 100;

  private final SerfService service;
  private final String serviceName;
  private final EndpointSelection selection;
  private final boolean hasZoneHints;

  EndpointSlices(SerfService service, String serviceName, EndpointSelection selection) {
    this.service = service;
    this.serviceName = serviceName;
    this.selection = selection;
    hasZoneHints = selection.knowsAllZones();
  }

  /** Returns the desired slices by name, without empty ones. */
  SortedMap<String, EndpointSlice> desired(Collection<EndpointSlice> existing) {
    var existingByPrefix = new TreeMap<String, Map<Integer, List<Endpoint>>>();
    for (var slice : existing) {
      var name = slice.getMetadata().getName();
      int dash = name.lastIndexOf('-');
      existingByPrefix
          .computeIfAbsent(name.substring(0, Math.max(0, dash)), _ -> new HashMap<>())
          .put(index(name), slice.getEndpoints());
    }
    var desired = new TreeMap<String, EndpointSlice>();
    for (var group : selection.groups().entrySet()) {
      var prefix = prefix(group.getKey());
      var slices =
          SlicePartitioner.distribute(
              existingByPrefix.getOrDefault(prefix, Map.of()),
              endpoint -> endpoint.getAddresses().getFirst(),
              group.getValue(),
              CAPACITY);
      slices.forEach(
          (index, endpoints) -> {
            if (!endpoints.isEmpty()) {
              var name = prefix + "-" + index;
              desired.put(name, slice(name, group.getKey(), endpoints));
            }
          });
    }
    return desired;
  }

  private static int index(String name) {
    var digits = name.substring(name.lastIndexOf('-') + 1);
    return digits.matches("[0-9]{1,6}") ? Integer.parseInt(digits) : 0;
  }

  private String prefix(EndpointSliceKey key) {
    var label = key.label();
    return ResourceNames.nameOf(service)
        + "-"
        + (label.length() <= MAX_LABEL_LENGTH ? label : label.substring(0, MAX_LABEL_LENGTH));
  }

  private EndpointSlice slice(String name, EndpointSliceKey key, List<MemberEndpoint> endpoints) {
    return new EndpointSliceBuilder()
        .withNewMetadata()
        .withName(name)
        .withNamespace(service.getMetadata().getNamespace())
        .withLabels(labels())
        .withOwnerReferences(ResourceNames.ownerReferenceTo(service))
        .endMetadata()
        .withAddressType(key.addressType())
        .withEndpoints(endpoints.stream().map(this::endpoint).toList())
        .withPorts(
            IntStream.range(0, key.ports().size())
                .mapToObj(i -> port(i, key.ports().get(i)))
                .toList())
        .build();
  }

  private Map<String, String> labels() {
    return Map.of(
        SERVICE_LABEL,
        serviceName,
        MANAGED_BY_LABEL,
        MANAGED_BY,
        ResourceNames.MANAGED_BY_LABEL,
        ResourceNames.MANAGER,
        "app.kubernetes.io/part-of",
        "kserf",
        ResourceNames.INSTANCE_LABEL,
        ResourceNames.nameOf(service));
  }

  private io.fabric8.kubernetes.api.model.discovery.v1.EndpointPort port(int index, int number) {
    var port = service.getSpec().ports().get(index);
    return new EndpointPortBuilder()
        .withName(port.name())
        .withPort(number)
        .withProtocol(port.protocol().name())
        .build();
  }

  private Endpoint endpoint(MemberEndpoint endpoint) {
    var builder =
        new EndpointBuilder()
            .withAddresses(endpoint.address())
            .withNewConditions()
            .withReady(!endpoint.leaving())
            .withServing(true)
            .withTerminating(endpoint.leaving())
            .endConditions();
    endpoint.node().ifPresent(builder::withNodeName);
    endpoint.zone().ifPresent(builder::withZone);
    if (hasZoneHints) {
      builder.withNewHints().withForZones(new ForZone(endpoint.zone().orElseThrow())).endHints();
    }
    return builder.build();
  }

  /**
   * What the endpoints of one EndpointSlice have in common.
   *
   * @param addressType {@code IPv4} or {@code IPv6}
   * @param ports one port number for each port of the spec, in the same order
   */
  public record EndpointSliceKey(String addressType, List<Integer> ports) {

    /** This key as part of a slice's name, such as {@code ipv4-8080-9090}. */
    public String label() {
      return addressType.toLowerCase(Locale.ROOT)
          + ports.stream().map(port -> "-" + port).collect(Collectors.joining());
    }
  }
}
