package io.kserf.packages;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Follows docs/get-started/first-cluster.md on three machines, with all its commands. */
class FirstClusterIT {
  /** Requests a page 20 times per second. */
  private static final String CLIENT =
      "systemd-run --property=StandardOutput=file:/answers --property=StandardError=file:/failures"
          + " curl -sSf --max-time 5 --rate 20/s 'http://10.0.0.1/?[1-100000]'";

  private final Queue<String> commands = new ArrayDeque<>();
  private DebianMachine balancer;
  private DebianMachine web1;
  private DebianMachine web2;

  @BeforeEach
  void start() throws IOException, InterruptedException {
    commands.addAll(GuideCommands.of("get-started/first-cluster.md"));
    balancer = DebianMachine.start("balancer", "10.0.0.1");
    web1 = balancer.startNeighbour("web1", "10.0.0.2");
    web2 = balancer.startNeighbour("web2", "10.0.0.3");
  }

  @AfterEach
  void stop() throws IOException, InterruptedException {
    balancer.close();
  }

  @Test
  void aLoadBalancerFollowsItsWebServers() throws Exception {
    runNext("apt install ./kserf", balancer, web1, web2);
    runNext("kserf join", web1, web2);
    List<String> members = commands.remove().lines().skip(1).map(String::strip).toList();
    await("members").untilAsserted(() -> assertThat(members()).isEqualTo(members));

    web2.cutPower();
    await("failure").until(() -> members().getLast().endsWith("failed"));
    web2.turnOn();
    await("return").untilAsserted(() -> assertThat(members()).isEqualTo(members));

    runNext("role", web1, web2);
    runNext("reload-nginx", balancer);
    runNext("handlers", balancer);
    assertThat(commands).isEmpty();

    balancer.run(CLIENT);
    awaitAnswersFrom("web1", "web2");
    web1.run("systemctl stop kserf");
    awaitAnswersFrom("web2");
    web1.run("systemctl start kserf");
    awaitAnswersFrom("web1", "web2");
    assertThat(lines("failures")).isEmpty();

    web1.cutPower();
    await("list without web1")
        .until(() -> lines("var/lib/kserf/web.servers").equals(List.of("server 10.0.0.3:80;")));
    awaitAnswersFrom("web2");
    assertThat(lines("failures")).as("at most the request that web1 had").hasSizeLessThan(2);
  }

  /** Runs the next commands of the page, which contain this text, on these machines. */
  private void runNext(String text, DebianMachine... machines) throws Exception {
    assertThat(commands.element()).contains(text);
    for (DebianMachine machine : machines) {
      machine.run(commands.element());
    }
    commands.remove();
  }

  private List<String> members() throws Exception {
    return balancer.run("kserf members").lines().map(String::strip).sorted().toList();
  }

  private void awaitAnswersFrom(String... servers) {
    await("answers from " + List.of(servers))
        .until(
            () -> {
              List<String> answers = lines("answers");
              var last = answers.subList(Math.max(0, answers.size() - 20), answers.size());
              return new HashSet<>(last).equals(Set.of(servers));
            });
  }

  /** The lines of a file on the load balancer. */
  private List<String> lines(String file) throws IOException {
    return Files.readAllLines(balancer.root().resolve(file));
  }

  private static ConditionFactory await(String what) {
    return Awaitility.await(what).atMost(Duration.ofMinutes(1));
  }
}
