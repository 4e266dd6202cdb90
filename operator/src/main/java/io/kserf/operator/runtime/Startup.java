package io.kserf.operator.runtime;

import io.fabric8.kubernetes.api.model.APIResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.kserf.api.v1alpha1.cluster.SerfCluster;
import io.kserf.api.v1alpha1.handler.SerfHandler;
import io.kserf.api.v1alpha1.healing.SerfFence;
import io.kserf.api.v1alpha1.healing.SerfHealing;
import io.kserf.api.v1alpha1.healing.SerfHealingPolicy;
import io.kserf.api.v1alpha1.members.SerfMemberSlice;
import io.kserf.api.v1alpha1.messages.SerfEvent;
import io.kserf.api.v1alpha1.messages.SerfQuery;
import io.kserf.api.v1alpha1.service.SerfService;
import io.kserf.operator.common.leadership.LeaderElection;
import io.kserf.operator.common.leadership.Leadership;
import io.kserf.operator.common.resources.ProblemException;
import io.kserf.operator.kubernetes.OperatorProperties;
import io.kserf.operator.kubernetes.apiserver.ApiServerErrors;
import io.kserf.operator.kubernetes.permissions.PermissionCheck;
import io.quarkus.runtime.Quarkus;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts the operator once the API server answers and has the CRDs, and lets it act while it is the
 * leader. Until then the process keeps running, logs what it is waiting for, and is not ready.
 */
@Singleton
final class Startup {
  private static final Logger LOG = LoggerFactory.getLogger(Startup.class);
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(2);

  private static final List<Class<? extends HasMetadata>> KINDS =
      List.of(
          SerfCluster.class,
          SerfEvent.class,
          SerfFence.class,
          SerfHandler.class,
          SerfHealing.class,
          SerfHealingPolicy.class,
          SerfMemberSlice.class,
          SerfQuery.class,
          SerfService.class);

  private final Controllers controllers;
  private final KubernetesClient client;
  private final StandbyMover standbyMover;
  private final Optional<String> uninstallCheck;
  private final Optional<LeaderElection> election;
  private final Optional<String> leaseNamespace;
  private final List<String> namespaces;
  private final Thread thread = Thread.ofPlatform().name("leadership").unstarted(this::run);
  private final CountDownLatch stopping = new CountDownLatch(1);
  private volatile boolean started;

  Startup(
      Controllers controllers,
      KubernetesClient client,
      Leadership leadership,
      StandbyMover standbyMover,
      OperatorProperties config) {
    this.controllers = controllers;
    this.client = client;
    this.standbyMover = standbyMover;
    this.uninstallCheck = config.uninstallCheck();
    this.election =
        leadership instanceof LeaderElection elected ? Optional.of(elected) : Optional.empty();
    this.leaseNamespace = election.map(_ -> config.namespace());
    this.namespaces = config.watchNamespaces().map(List::copyOf).orElse(List.of());
  }

  void onStart(@Observes StartupEvent event) {
    thread.start();
  }

  void onStop(@Observes ShutdownEvent event) throws InterruptedException {
    stopping.countDown();
    if (!started) {
      thread.interrupt();
      return;
    }
    thread.join(); // A renewal in progress would conflict with the release.
    if (controllers.stop()) {
      election.ifPresent(LeaderElection::release);
    } else {
      LOG.warn("a reconcile is still running: the Lease is not released, and has to expire");
    }
  }

  /** Whether the operator watches its resources, and reconciles them if it leads. */
  boolean isStarted() {
    return started;
  }

  private void run() {
    try {
      if (uninstallCheck.isPresent()) {
        var check = new UninstallCheck(client, Set.copyOf(namespaces));
        Quarkus.asyncExit(check.run(uninstallCheck.get(), System.out::println));
        return;
      }
      awaitApiServer();
      controllers.start();
      started = true;
      LOG.info(
          "watching SerfClusters and what refers to them in {} at {}",
          namespaces.isEmpty() ? "all namespaces" : String.join(", ", namespaces),
          client.getMasterUrl());
      if (election.isPresent()) {
        Thread.ofVirtual().name("standby-mover").start(() -> standbyMover.runUntil(stopping));
        follow(election.get());
      } else {
        controllers.lead();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) {
      // The process would otherwise sit idle. After it exits, Kubernetes restarts it.
      LOG.error("the operator cannot run", e);
      Quarkus.asyncExit(1);
    }
  }

  /** Takes part in the election until the operator stops. */
  private void follow(LeaderElection election) throws InterruptedException {
    boolean wasLeading = false;
    do {
      var role = election.poll();
      if (role == LeaderElection.Role.DEPOSED) {
        // Halt immediately, because unfinished work must not overlap with the next leader's.
        Runtime.getRuntime().halt(1);
      }
      if (role == LeaderElection.Role.LEADER && !wasLeading) {
        controllers.lead();
      }
      wasLeading = role == LeaderElection.Role.LEADER;
    } while (!stopping.await(election.pollInterval().toMillis(), TimeUnit.MILLISECONDS));
  }

  /**
   * The first request for a kind makes the API server initialize its storage. Until that has
   * finished, informers would be rejected and would log warnings.
   */
  private void list(Class<? extends HasMetadata> kind) {
    var limitOne = new ListOptionsBuilder().withLimit(1L).build();
    var resources = client.resources(kind);
    if (namespaces.isEmpty() || !Namespaced.class.isAssignableFrom(kind)) {
      resources.inAnyNamespace().list(limitOne);
    } else {
      namespaces.forEach(namespace -> resources.inNamespace(namespace).list(limitOne));
    }
  }

  private void awaitApiServer() throws InterruptedException {
    var lastLogged = "";
    while (true) {
      try {
        checkApiServer();
        return;
      } catch (ProblemException | KubernetesClientException e) {
        var cause =
            e instanceof ProblemException
                ? e.getMessage()
                : "the API server at %s: %s"
                    .formatted(client.getMasterUrl(), ApiServerErrors.of(e));
        if (!lastLogged.equals(cause)) {
          lastLogged = String.valueOf(cause);
          LOG.warn("waiting: {}", cause);
        }
      }
      Thread.sleep(RETRY_INTERVAL);
    }
  }

  /** Throws unless the API server answers, has all CRDs, and grants the required permissions. */
  private void checkApiServer() {
    var served =
        Stream.ofNullable(client.getApiResources("kserf.io/v1alpha1"))
            .flatMap(found -> found.getResources().stream())
            .map(APIResource::getName)
            .toList();
    for (var kind : KINDS) {
      if (!served.contains(HasMetadata.getPlural(kind))) {
        throw ProblemException.temporary(
            "CrdMissing",
            "the CRD %s is not installed: run helm upgrade, or kubectl apply -k crds/manifests"
                .formatted(HasMetadata.getPlural(kind)));
      }
    }
    var missing = new PermissionCheck(client).missing(namespaces, leaseNamespace.orElse(null));
    if (!missing.isEmpty()) {
      throw ProblemException.temporary(
          "Forbidden",
          "the operator may not %s: %s"
              .formatted(String.join(", ", missing), ApiServerErrors.PERMISSIONS_ADVICE));
    }
    KINDS.forEach(this::list);
  }
}
