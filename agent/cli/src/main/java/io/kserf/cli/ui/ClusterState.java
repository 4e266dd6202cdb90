package io.kserf.cli.ui;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What the page shows at one point in time. docs/guides/ui.md describes its JSON form.
 *
 * @param agent the agent that reported the members
 * @param outage present while the agent does not respond, in which case the members are the last
 *     known ones
 * @param members JSON objects by name
 * @param events the most recent events as JSON objects, in order of arrival
 * @param eventCount the total number of events so far
 * @param kubernetes present if the cluster is known to run on Kubernetes
 */
public record ClusterState(
    String agent,
    Optional<Outage> outage,
    SortedMap<String, Map<String, Object>> members,
    List<Map<String, Object>> events,
    long eventCount,
    Optional<SerfClusterView> kubernetes) {
  public static final ClusterState EMPTY =
      new ClusterState("", Optional.empty(), new TreeMap<>(), List.of(), 0, Optional.empty());

  /** Older events are discarded. */
  private static final int MAX_EVENTS = 500;

  /** A period during which the agent does not respond. */
  public record Outage(Instant since, String reason) {}

  /**
   * The cluster's Kubernetes resources, as the API server sends them.
   *
   * @param namespace the namespace of the SerfCluster
   * @param name the name of the SerfCluster
   * @param clusters all SerfClusters that the user may read
   * @param policies all SerfHealingPolicies
   * @param healings all SerfHealings
   * @param fences all SerfFences
   * @param serfEvents the most recent SerfEvents for this cluster
   * @param problems the resources that cannot be read, as objects with {@code resource}, {@code
   *     since} and {@code reason}
   */
  public record SerfClusterView(
      String namespace,
      String name,
      List<Map<String, Object>> clusters,
      List<Map<String, Object>> policies,
      List<Map<String, Object>> healings,
      List<Map<String, Object>> fences,
      List<Map<String, Object>> serfEvents,
      List<Map<String, Object>> problems) {
    public SerfClusterView {
      clusters = List.copyOf(clusters);
      policies = List.copyOf(policies);
      healings = List.copyOf(healings);
      fences = List.copyOf(fences);
      serfEvents = List.copyOf(serfEvents);
      problems = List.copyOf(problems);
    }

    private Map<String, Object> toJson() {
      Map<String, Object> json = new LinkedHashMap<>();
      json.put("namespace", namespace);
      json.put("name", name);
      json.put("clusters", clusters);
      json.put("policies", policies);
      json.put("healings", healings);
      json.put("fences", fences);
      json.put("serfEvents", serfEvents);
      json.put("problems", problems);
      return json;
    }
  }

  public ClusterState {
    members = Collections.unmodifiableSortedMap(members);
    events = List.copyOf(events);
  }

  /**
   * Records a response from the agent, which ends any outage.
   *
   * @param newMembers must not be modified afterwards
   */
  public ClusterState withMembers(
      String newAgent, SortedMap<String, Map<String, Object>> newMembers) {
    return new ClusterState(newAgent, Optional.empty(), newMembers, events, eventCount, kubernetes);
  }

  /** Starts an outage, or updates the reason of the current one. */
  ClusterState withOutage(String reason) {
    Instant since = outage.map(Outage::since).orElseGet(Instant::now);
    return new ClusterState(
        agent, Optional.of(new Outage(since, reason)), members, events, eventCount, kubernetes);
  }

  public ClusterState withEvent(Map<String, Object> event) {
    List<Map<String, Object>> all = new ArrayList<>(events);
    all.add(event);
    return new ClusterState(
        agent, outage, members, newest(MAX_EVENTS, all), eventCount + 1, kubernetes);
  }

  public ClusterState withKubernetes(SerfClusterView view) {
    return new ClusterState(agent, outage, members, events, eventCount, Optional.of(view));
  }

  private static <T> List<T> newest(long count, List<T> all) {
    return all.subList((int) Math.max(0, all.size() - count), all.size());
  }

  Map<String, Object> toJson() {
    Map<String, Object> json = json(List.copyOf(members.values()), events);
    kubernetes.ifPresent(view -> json.put("kubernetes", view.toJson()));
    return json;
  }

  /** Returns the same JSON form, with only what was added, changed or removed. */
  Map<String, Object> toJsonSince(ClusterState before) {
    List<Map<String, Object>> changed =
        members.entrySet().stream()
            .filter(member -> !member.getValue().equals(before.members.get(member.getKey())))
            .map(Map.Entry::getValue)
            .toList();
    Map<String, Object> json = json(changed, newest(eventCount - before.eventCount, events));
    json.put(
        "removed",
        before.members.keySet().stream().filter(name -> !members.containsKey(name)).toList());
    if (!kubernetes.equals(before.kubernetes)) {
      kubernetes.ifPresent(view -> json.put("kubernetes", view.toJson()));
    }
    return json;
  }

  private Map<String, Object> json(
      List<Map<String, Object>> shownMembers, List<Map<String, Object>> shownEvents) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("agent", agent);
    outage.ifPresent(
        current ->
            json.put(
                "outage", Map.of("since", current.since().toString(), "reason", current.reason())));
    json.put("members", shownMembers);
    json.put("events", shownEvents);
    return json;
  }
}
