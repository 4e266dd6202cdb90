package io.kserf.cli.kubectl;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collection;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * A zip file with a cluster's state, for bug reports. No Secret is read for it, and known secrets
 * are replaced wherever they occur.
 */
public final class SupportBundle implements AutoCloseable {
  static final String REDACTED = "(secret)";

  private final ZipOutputStream file;
  private final Collection<String> secrets;

  /**
   * @param secrets texts that must not be in it
   * @throws IOException if the file is there already, or cannot be written
   */
  public SupportBundle(Path file, Collection<String> secrets) throws IOException {
    this.file = new ZipOutputStream(Files.newOutputStream(file, StandardOpenOption.CREATE_NEW));
    this.secrets = secrets.stream().filter(secret -> !secret.isEmpty()).toList();
  }

  /**
   * Adds the cluster's state in Kubernetes. If the user may not read something, its file contains
   * the error.
   *
   * @param cluster the SerfCluster's name
   */
  public void describe(String cluster, Kubectl kubectl) throws IOException {
    var ofCluster = "--selector=app.kubernetes.io/instance=" + cluster;
    add("versions.txt", kubectl, "version");
    add("nodes.txt", kubectl, "get", "nodes", "--output=wide");
    add("cluster.yaml", kubectl, "get", "serfcluster", cluster, "--output=yaml");
    add(
        "members.yaml",
        kubectl,
        "get",
        "serfmemberslices,serfhandlers,serfservices,serfhealingpolicies,serfhealings",
        "--output=yaml");
    // As a table: payloads of events and queries may be anything.
    add("messages.txt", kubectl, "get", "serfevents,serfqueries", "--output=wide");
    add(
        "objects.yaml",
        kubectl,
        "get",
        "daemonsets,configmaps,services,pods",
        ofCluster,
        "--output=yaml");
    add("events.txt", kubectl, "get", "events", "--sort-by=.lastTimestamp");
    add("agents.log", kubectl, "logs", ofCluster, "--prefix", "--tail=500");
    add(
        "operator.log",
        kubectl,
        "logs",
        "--selector=app.kubernetes.io/name=kserf-operator",
        "--prefix",
        "--tail=5000");
  }

  private void add(String name, Kubectl kubectl, String... words) throws IOException {
    try {
      add(name, kubectl.run(words));
    } catch (KubectlException e) {
      add(name, "kubectl %s: %s\n".formatted(String.join(" ", words), e.getMessage()));
    }
  }

  /** Adds a file. */
  public void add(String name, String content) throws IOException {
    String text = content;
    for (String secret : secrets) {
      text = text.replace(secret, REDACTED);
    }
    file.putNextEntry(new ZipEntry(name));
    file.write(text.getBytes(StandardCharsets.UTF_8));
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
