package io.kserf.cli.ui;

import io.kserf.cli.kubectl.Kubectl;
import io.kserf.cli.kubectl.ResourceWatch;
import io.kserf.cli.ui.ClusterState.SerfClusterView;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Publishes to the web page what the operator writes to the API server about a SerfCluster. */
final class OperatorFollower implements AutoCloseable {
  private static final String API = "/apis/kserf.io/v1alpha1/";
  private static final String OPERATORS_EVENTS =
      "fieldSelector=reportingComponent=kserf.io/operator";

  private static final int MAX_SERF_EVENTS = 20;

  private final Kubectl kubectl;
  private final String namespace;
  private final String cluster;
  private final ClusterFeed feed;
  private final List<ResourceWatch> watches = new ArrayList<>();

  // Guarded by this.
  private final ObjectList clusters = new ObjectList("SerfClusters");
  private final ObjectList policies = new ObjectList("SerfHealingPolicies");
  private final ObjectList healings = new ObjectList("SerfHealings");
  private final ObjectList fences = new ObjectList("SerfFences");
  private final ObjectList serfEvents = new ObjectList("SerfEvents");
  private final SortedMap<String, Map<String, Object>> problems = new TreeMap<>();

  private OperatorFollower(Kubectl kubectl, String namespace, String cluster, ClusterFeed feed) {
    this.kubectl = kubectl;
    this.namespace = namespace;
    this.cluster = cluster;
    this.feed = feed;
  }

  /**
   * Starts the watches in the background. If the user may not read a resource in all namespaces, it
   * is watched only in the cluster's namespace.
   *
   * @param cluster the SerfCluster's name
   */
  static OperatorFollower start(
      Kubectl kubectl, String namespace, String cluster, ClusterFeed feed) {
    var follower = new OperatorFollower(kubectl, namespace, cluster, feed);
    String inNamespace = "namespaces/" + namespace + "/";
    follower.watch(follower.clusters, "", API + "serfclusters", API + inNamespace + "serfclusters");
    follower.watch(follower.policies, "", API + "serfhealingpolicies");
    follower.watch(follower.healings, "", API + "serfhealings");
    follower.watch(follower.fences, "", API + "serffences");
    follower.watch(follower.serfEvents, "", API + "serfevents", API + inNamespace + "serfevents");
    follower.watch(
        follower.new EventList(),
        OPERATORS_EVENTS,
        "/api/v1/events",
        "/api/v1/" + inNamespace + "events");
    return follower;
  }

  private void watch(ResourceWatch.Listener listener, String selector, String... paths) {
    watches.add(ResourceWatch.start(kubectl, List.of(paths), selector, listener));
  }

  @Override
  public void close() {
    watches.forEach(ResourceWatch::close);
  }

  private synchronized void publish() {
    var view =
        new SerfClusterView(
            namespace,
            cluster,
            List.copyOf(clusters.objects.values()),
            List.copyOf(policies.objects.values()),
            List.copyOf(healings.objects.values()),
            List.copyOf(fences.objects.values()),
            recentSerfEvents(),
            List.copyOf(problems.values()));
    feed.update(before -> before.withKubernetes(view));
  }

  private List<Map<String, Object>> recentSerfEvents() {
    Comparator<Map<String, Object>> byCreation =
        Comparator.comparing(
            event ->
                String.valueOf(
                    ResourceWatch.object(event.get("metadata")).get("creationTimestamp")));
    return serfEvents.objects.values().stream()
        .filter(this::isForThisCluster)
        .sorted(byCreation.reversed())
        .limit(MAX_SERF_EVENTS)
        .toList();
  }

  private boolean isForThisCluster(Map<String, Object> serfEvent) {
    var reference =
        ResourceWatch.object(ResourceWatch.object(serfEvent.get("spec")).get("clusterRef"));
    Object ownNamespace = ResourceWatch.object(serfEvent.get("metadata")).get("namespace");
    return cluster.equals(reference.get("name"))
        && namespace.equals(reference.getOrDefault("namespace", ownNamespace));
  }

  private synchronized void setProblem(String resource, String reason) {
    Map<String, Object> before = problems.getOrDefault(resource, Map.of());
    Object since = before.getOrDefault("since", Instant.now().toString());
    problems.put(resource, Map.of("resource", resource, "since", since, "reason", reason));
    publish();
  }

  private synchronized void clearProblem(String resource) {
    problems.remove(resource);
    publish();
  }

  /** The objects of one kind, by namespace and name. */
  private final class ObjectList implements ResourceWatch.Listener {
    private final String resource;
    private final Map<String, Map<String, Object>> objects =
        new TreeMap<>(); // guarded by the follower

    private ObjectList(String resource) {
      this.resource = resource;
    }

    @Override
    public void onStart() {
      synchronized (OperatorFollower.this) {
        objects.clear();
      }
    }

    @Override
    public void onObject(Map<String, Object> object, boolean exists) {
      Map<String, Object> metadata = ResourceWatch.object(object.get("metadata"));
      String key = metadata.get("namespace") + "/" + metadata.get("name");
      synchronized (OperatorFollower.this) {
        if (exists) {
          metadata.remove("managedFields"); // The page does not need this long field.
          objects.put(key, object);
        } else {
          objects.remove(key);
        }
        publish();
      }
    }

    @Override
    public void onProblem(String message) {
      setProblem(resource, message);
    }

    @Override
    public void onRecovery() {
      clearProblem(resource);
    }
  }

  /** The operator's Kubernetes Events, which the page shows among the cluster's own events. */
  private final class EventList implements ResourceWatch.Listener {
    private final Instant start = Instant.now();
    private final Set<Object> known = new HashSet<>();

    @Override
    public void onStart() {}

    @Override
    public void onObject(Map<String, Object> event, boolean exists) {
      Object uid = Objects.requireNonNull(ResourceWatch.object(event.get("metadata")).get("uid"));
      if (!exists) {
        known.remove(uid);
      } else if (known.add(uid) && isNews(event)) {
        toJson(event).ifPresent(json -> feed.update(before -> before.withEvent(json)));
      }
    }

    /** Member changes since the start are skipped, because the agent reports them itself. */
    private boolean isNews(Map<String, Object> event) {
      return !String.valueOf(event.get("reason")).startsWith("Member")
          || timeOf(event).isBefore(start);
    }

    private static Instant timeOf(Map<String, Object> event) {
      return Instant.parse(String.valueOf(event.get("eventTime")));
    }

    /**
     * Returns nothing for an Event about another cluster, or about a Node. A Node's Events
     * duplicate those of its policy or healing.
     */
    private Optional<Map<String, Object>> toJson(Map<String, Object> event) {
      Map<String, Object> object = ResourceWatch.object(event.get("involvedObject"));
      boolean isPolicy = "SerfHealingPolicy".equals(object.get("kind"));
      boolean isHealing = "SerfHealing".equals(object.get("kind"));
      boolean isCluster =
          "SerfCluster".equals(object.get("kind"))
              && namespace.equals(object.get("namespace"))
              && cluster.equals(object.get("name"));
      if (!isPolicy && !isHealing && !isCluster) {
        return Optional.empty();
      }
      Map<String, Object> json = new LinkedHashMap<>();
      json.put("time", timeOf(event).toString());
      json.put("event", "operator");
      json.put("reason", event.get("reason"));
      if (!isCluster) {
        json.put(isPolicy ? "policy" : "healing", object.get("name"));
      }
      json.put("warning", "Warning".equals(event.get("type")));
      json.put("note", event.get("message"));
      return Optional.of(json);
    }

    @Override
    public void onProblem(String message) {
      setProblem("Events", message);
    }

    @Override
    public void onRecovery() {
      clearProblem("Events");
    }
  }
}
