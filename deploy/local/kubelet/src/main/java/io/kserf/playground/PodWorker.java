package io.kserf.playground;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.PodResource;
import io.kserf.playground.StandInOptions.StandInNode;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs one pod on its own thread, from the time the pod is bound to a node until it is deleted. */
final class PodWorker implements Runnable {
  private static final Logger LOG = LoggerFactory.getLogger(PodWorker.class.getName());
  private static final Duration TICK = Duration.ofMillis(500);
  private static final Duration RESTART_DELAY = Duration.ofSeconds(20);
  private static final int TICKS_PER_VOLUME_REFRESH = 10;

  private final KubernetesClient client;
  private final StandInOptions options;
  private final StandInNode node;
  private final Pod pod;
  private final Container container;
  private final CountDownLatch endRequested = new CountDownLatch(1);
  private volatile boolean deletePod;
  private int restarts;
  private @Nullable PodReport reported;

  PodWorker(KubernetesClient client, StandInOptions options, StandInNode node, Pod pod) {
    this.client = client;
    this.options = options;
    this.node = node;
    this.pod = pod;
    this.container = pod.getSpec().getContainers().getFirst();
  }

  static boolean isOnHostNetwork(Pod pod) {
    return Boolean.TRUE.equals(pod.getSpec().getHostNetwork());
  }

  boolean runs(String namespace, String name) {
    return pod.getMetadata().getNamespace().equals(namespace) && name().equals(name);
  }

  String address() {
    return isOnHostNetwork(pod) ? node.hostIp() : node.podIp();
  }

  /** Stops the container gracefully. */
  void end() {
    deletePod = false;
    endRequested.countDown();
  }

  /**
   * Stops the container of a deleted pod, and then confirms the deletion, which the API server
   * waits for.
   */
  void endAndConfirmDeletion() {
    deletePod = true;
    endRequested.countDown();
  }

  @Override
  public void run() {
    try {
      try {
        requireSupported();
        keepRunning();
      } catch (UnsupportedPod e) {
        reject(e);
      }
      confirmDeletion();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void requireSupported() {
    if (pod.getSpec().getContainers().size() != 1 || !pod.getSpec().getInitContainers().isEmpty()) {
      throw new UnsupportedPod("the pod must have exactly one container and no init containers");
    }
    var security = container.getSecurityContext();
    if (security != null
        && security.getCapabilities() != null
        && !security.getCapabilities().getAdd().isEmpty()) {
      throw new UnsupportedPod("it adds capabilities, which would apply to this whole machine");
    }
    if (container.getCommand().isEmpty()) {
      throw new UnsupportedPod(
          "the container needs a command, because the playground has no images");
    }
  }

  private void keepRunning() throws InterruptedException {
    var volumes =
        new Volumes(
            client, pod, directory(), options.state().resolve("hosts").resolve(node.name()));
    while (options.isOff(node) || !awaitVolumes(volumes)) {
      reportWaiting("ContainerCreating", "waiting for a ConfigMap or Secret");
      if (awaitEnd(TICK)) {
        return;
      }
    }
    while (true) {
      ContainerProcess process = start(volumes);
      watch(process, volumes);
      if (process.isAlive()) {
        process.stop(grace());
        return;
      }
      process.deletePidFile();
      LOG.info("{}: exited with code {}", name(), process.exitCode());
      reportWaiting("CrashLoopBackOff", "exited with " + process.exitCode() + ", see " + log());
      if (endsBeforeItsRestart()) {
        return;
      }
      restarts++;
    }
  }

  /**
   * Waits for the restart delay, or until the node is turned on again, because a freshly started
   * kubelet has no record of earlier crashes. Returns true if the pod must stop instead.
   */
  private boolean endsBeforeItsRestart() throws InterruptedException {
    long exited = System.nanoTime();
    boolean wasOff = false;
    while (options.isOff(node) || !wasOff && System.nanoTime() - exited < RESTART_DELAY.toNanos()) {
      wasOff |= options.isOff(node);
      if (awaitEnd(TICK)) {
        return true;
      }
    }
    return false;
  }

  private boolean awaitVolumes(Volumes volumes) {
    try {
      return volumes.refresh();
    } catch (KubernetesClientException e) {
      LOG.warn("{}: cannot read volumes: {}", name(), e.getMessage());
      return false;
    }
  }

  private ContainerProcess start(Volumes volumes) {
    PathMap paths =
        volumes.mounts(new PathMap().with("/opt/kserf", options.agentHome().toString()));
    Map<String, String> environment = Environment.of(pod, container, node);
    var command = new ArrayList<>(Environment.expand(container.getCommand(), environment));
    command.addAll(Environment.expand(container.getArgs(), environment));
    List<String> localCommand = command.stream().map(paths::rewrite).toList();
    environment.replaceAll((name, value) -> paths.rewrite(value));
    try {
      var process =
          ContainerProcess.start(localCommand, environment, directory(), log(), pidFile());
      LOG.info("{}: started as process {}", name(), process.pid());
      return process;
    } catch (UncheckedIOException e) {
      throw new UnsupportedPod(String.valueOf(e.getMessage()));
    }
  }

  /** Returns when the process has exited or the pod must stop. */
  private void watch(ContainerProcess process, Volumes volumes) throws InterruptedException {
    HttpProbe readiness = HttpProbe.of(container.getReadinessProbe(), container, address());
    HttpProbe liveness = HttpProbe.of(container.getLivenessProbe(), container, address());
    String startedAt = Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
    for (int tick = 1; process.isAlive(); tick++) {
      if (readiness != null) {
        readiness.send();
      }
      boolean ready = readiness == null || readiness.passes();
      report(new ContainerStateBuilder().withNewRunning(startedAt).build(), ready);
      // Liveness is probed only once the container is ready, so that a slow start does not fail it.
      if (liveness != null && ready) {
        liveness.send();
        if (liveness.hasFailed()) {
          LOG.warn("{}: liveness probe failed", name());
          process.stop(grace());
          return;
        }
      }
      if (tick % TICKS_PER_VOLUME_REFRESH == 0) {
        awaitVolumes(volumes);
      }
      if (awaitEnd(TICK)) {
        return;
      }
    }
  }

  /** Waits for this time, and returns true early if the pod must stop. */
  private boolean awaitEnd(Duration time) throws InterruptedException {
    return endRequested.await(time.toMillis(), TimeUnit.MILLISECONDS);
  }

  private void reject(UnsupportedPod reason) throws InterruptedException {
    LOG.warn("{}: the kubelet stand-in cannot run this pod: {}", name(), reason.getMessage());
    do {
      reportWaiting("StandInCannotRun", String.valueOf(reason.getMessage()));
    } while (!awaitEnd(TICK));
  }

  private PodResource resource() {
    return client.pods().inNamespace(pod.getMetadata().getNamespace()).withName(name());
  }

  private void reportWaiting(String reason, String message) {
    report(new ContainerStateBuilder().withNewWaiting(message, reason).build(), false);
  }

  private void report(ContainerState state, boolean ready) {
    var report = new PodReport(state, ready, restarts);
    if (report.equals(reported) || options.isOff(node)) {
      return;
    }
    try {
      resource().editStatus(p -> report.applyTo(p, node));
      reported = report;
    } catch (KubernetesClientException e) {
      // The next tick retries.
      LOG.debug("{}: cannot write the status: {}", name(), e.getMessage());
    }
  }

  /** The pods of a node that is off stay Terminating, as on a real node. */
  private void confirmDeletion() throws InterruptedException {
    while (deletePod) {
      if (options.isOff(node)) {
        Thread.sleep(TICK);
        continue;
      }
      try {
        resource().withGracePeriod(0).delete();
        LOG.info("{}: stopped", name());
        return;
      } catch (KubernetesClientException e) {
        Thread.sleep(TICK);
      }
    }
  }

  private Duration grace() {
    return Duration.ofSeconds(
        Objects.requireNonNullElse(pod.getSpec().getTerminationGracePeriodSeconds(), 30L));
  }

  private Path directory() {
    return options.state().resolve("pods").resolve(fileName());
  }

  private Path log() {
    return options.log(pod.getMetadata().getNamespace(), name());
  }

  private String name() {
    return pod.getMetadata().getName();
  }

  /** Pods in different namespaces can have the same name. */
  private String fileName() {
    return pod.getMetadata().getNamespace() + "_" + name();
  }

  private Path pidFile() {
    return options.state().resolve("pids").resolve(node.name() + "_" + fileName());
  }
}
