package io.kserf.playground;

import static io.kserf.binaries.Browser.texts;
import static io.kserf.playground.Playground.awaitThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.kserf.binaries.Browser;
import io.kserf.binaries.Repository;
import io.kserf.operator.fixtures.DocumentedCommands;
import io.kserf.rpc.RpcClient;
import io.kserf.rpc.RpcQuery;
import io.kserf.rpc.protocol.RpcEvent;
import io.kserf.rpc.protocol.RpcMember;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.openqa.selenium.By;
import org.openqa.selenium.Dimension;
import org.openqa.selenium.chrome.ChromeDriver;

/**
 * Long scenarios in the playground, on a machine without Java: key rotations, failures and an
 * update. {@link MainPathIT} has the short ones. Each test leaves a healthy playground for the
 * next.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Order(2) // Starts after the busiest part of the build, in which its nine programs would starve.
@ResourceLock(Playground.LOCK)
@Tag("full")
class PlaygroundIT {
  private static Playground playground;

  @TempDir private static Path metrics;
  private static Prometheus prometheus;

  /** Shows the web page, if there is a browser. */
  private static @Nullable ChromeDriver browser;

  /** An external member that still runs when the agents have left. */
  private static Machine witness;

  @BeforeAll
  static void up(@TempDir Path cache) {
    playground = Playground.startOnANewMachine("playground-in-test", cache);
    awaitThat("it is ready", () -> playground.condition("Ready", "status").equals("True"));
  }

  @AfterAll
  static void down() {
    if (browser != null) {
      browser.quit();
    }
    if (prometheus != null) {
      prometheus.close();
    }
    if (playground != null) {
      playground.close();
    }
  }

  @Test
  @Execution(ExecutionMode.SAME_THREAD)
  @Order(1)
  void theWebPageShowsTheMembers() {
    browser = Browser.openOrSkip();
    browser.manage().window().setSize(new Dimension(1280, 1000));
    browser.get(playground.webPage().toString());

    awaitThat(
        "all members are alive",
        () -> texts(browser, "#tiles button[data-status=alive]").size() == 3);
    awaitThat(
        "the joins from before are shown",
        () ->
            texts(browser, "#timeline li").stream()
                .anyMatch(text -> text.matches(".*node-1.* joined")));
  }

  @Test
  @Execution(ExecutionMode.SAME_THREAD)
  @Order(2)
  void kubectlShowsLogsAndRunsThePlugin() {
    assertThat(playground.shell("kubectl kserf -node node-2 info")).contains("name = node-2");
    assertThat(playground.shell("kubectl logs -l app.kubernetes.io/name=kserf-agent --tail=1"))
        .hasLineCount(3);
    assertThat(playground.shell("! kubectl exec daemonset/fleet-agent -- ls"))
        .contains("only logs and port-forward work");
  }

  @Test
  @Execution(ExecutionMode.SAME_THREAD)
  @Order(2)
  void everyOtherSampleWorks() {
    new Samples(playground).checkTheRest();
  }

  @Test
  @Execution(ExecutionMode.SAME_THREAD)
  @Order(3)
  void keysChangeWithoutLosingAMemberThatRunsHashiCorpsSerf() {
    String old = playground.key();
    int left = members("left");
    int failures = failures();
    try (var vm = Machine.start(playground, "vm-1", 9, Optional.of(old))) {
      awaitThat("it is alive", () -> playground.members("alive") == 4);
      assertThat(playground.kubectl("get", "serfcluster", "fleet", "-o", "yaml"))
          .contains("vm-1", playground.address(9));

      playground.shell(DocumentedCommands.of("guides/rotate-keys.md", "rotate-keys"));

      String fresh = playground.key();
      assertThat(fresh).isNotEqualTo(old);
      assertThat(vm.keys()).contains(fresh + "  [4/4]").doesNotContain(old);
      assertThat(playground.members("alive")).isEqualTo(4);
      assertThat(failures()).isEqualTo(failures);
      assertThat(playground.everythingReadable()).doesNotContain(old).doesNotContain(fresh);

      vm.leave();
      awaitThat("it has left", () -> members("left") == left + 1 && members("alive") == 3);
    }
  }

  @Test
  @Execution(ExecutionMode.SAME_THREAD)
  @Order(3)
  void aCopyOfTheReaderSecretAllowsReadingButNeitherSendingNorLearningTheKey(@TempDir Path files)
      throws IOException {
    playground.kubectl("create", "namespace", "shop");
    playground.shell(DocumentedCommands.of("guides/rpc-client.md", "fleet-reader"));
    var options = playground.rpcOptions("shop", "fleet-reader", files);
    var fullOptions = playground.rpcOptions("kserf-system", "fleet-client", files);
    var key = playground.key();

    try (var reader = RpcClient.connect(options);
        var withoutToken = RpcClient.connect(options.withAuthKey(""));
        var administrator = RpcClient.connect(fullOptions)) {
      assertThat(reader.members()).extracting(RpcMember::name).contains("node-1", "node-3");
      assertThat(reader.gatherKeys().error()).contains("Permission denied");
      assertThatThrownBy(() -> reader.userEvent("deploy", new byte[0], false))
          .hasMessageContaining("Permission denied");
      assertThatThrownBy(() -> reader.query(RpcQuery.of("load", new byte[0]), _ -> {}))
          .hasMessageContaining("Permission denied");
      assertThatThrownBy(withoutToken::gatherKeys).hasMessageContaining("Authentication required");

      // A key is distributed by a query, which must appear neither in the stream nor in the log.
      var events = new CopyOnWriteArrayList<RpcEvent>();
      var log = new CopyOnWriteArrayList<String>();
      reader.stream("*", events::add);
      reader.monitor("trace", log::add);
      administrator.installKey(key);
      administrator.userEvent("after-the-key", new byte[0], false);
      awaitThat("the event arrives", () -> events.toString().contains("after-the-key"));
      awaitThat("the event is logged", () -> log.toString().contains("after-the-key"));
      assertThat(events.toString()).doesNotContain("_serf_");
      assertThat(log.toString() + reader.stats()).doesNotContain(key, fullOptions.authKey());
    }
  }

  @Test
  @Execution(ExecutionMode.SAME_THREAD)
  @Order(4)
  void encryptionIsTurnedOffAndOnAgainWithoutLosingAMember() {
    int failures = failures();
    var agents = playground.agents();
    try (var vm = Machine.start(playground, "vm-1", 9, Optional.of(playground.key()))) {
      awaitThat("it is alive", () -> playground.members("alive") == 4);

      encrypt("{\"mode\": \"Disabled\", \"allowUnencrypted\": true, \"rotation\": null}");

      awaitThat("vm-1 cannot follow", () -> reason("KeyringSynced").equals("WaitingForMembers"));
      assertThat(encryption("message")).contains("cannot make vm-1 send unencrypted gossip");
      assertThat(encryption("phase")).isEqualTo("SendsEncrypted");
      assertThat(playground.members("alive")).isEqualTo(4);
      vm.leave();
    }
    awaitThat("clear", () -> encryption("phase").equals("Clear") && isSettled());
    try (var vm = Machine.start(playground, "vm-1", 9, Optional.empty())) {
      awaitThat("it is alive without a key", () -> playground.members("alive") == 4);
      vm.leave();
    }

    encrypt("{\"mode\": \"Managed\", \"allowUnencrypted\": null}");

    awaitThat("it has begun", () -> !encryption("phase").equals("Clear"));
    playground.killComponent("operator");
    awaitThat("encrypted", () -> encryption("phase").equals("Encrypted") && isSettled());
    awaitThat("all hold the key", () -> reason("KeyringSynced").equals("Synced"));
    assertThat(playground.members("alive")).isEqualTo(3);
    assertThat(failures()).isEqualTo(failures);
    assertThat(playground.agents()).as("none was restarted").isEqualTo(agents);
    assertThat(playground.everythingReadable()).doesNotContain(playground.key());
  }

  @Test
  @Execution(ExecutionMode.SAME_THREAD)
  @Order(5)
  void prometheusFindsMetricsOfAgentsAndOperatorWithHelpTexts() {
    prometheus = Prometheus.start(playground, metrics);
    await()
        .atMost(Duration.ofMinutes(1))
        .ignoreExceptions() // until the server answers
        .until(() -> prometheus.hasValue("sum(up) == 4"));

    assertThat(prometheus.metadata())
        .isNotEmpty()
        .allSatisfy(
            metric ->
                assertThat(metric.path("help").asText())
                    .as(metric.path("metric").asText())
                    .isNotBlank());
  }

  @Test
  @Execution(ExecutionMode.SAME_THREAD)
  @Order(6)
  void aNodeThatIsTurnedOffIsHealedAsTheWebPageShowsAndRestoredWhenItIsBack() {
    // On the common pool, the drill would delay the asynchronous HTTP requests of all other tests.
    var drill = CompletableFuture.supplyAsync(playground::drill, Thread::startVirtualThread);
    if (browser != null) {
      watchHealing(browser);
    }

    // A node is back once its kubelet is, so the healing can end before a slow agent has started.
    assertThat(drill.join())
        .contains("1 of 1 nodes that were turned off were detected, healed and released")
        .containsPattern("node-\\d-\\w+ +node-\\d +Enforce +(Healthy|AgentDown) +True +Recovered ");
    Matcher times = Pattern.compile("(node-\\d) +\\S+ s +\\S+ s +\\S+ s").matcher(drill.join());
    assertThat(times.find()).isTrue();
    awaitThat("an Event names the node", () -> events("MemberFailed").contains(times.group(1)));
    assertThat(playground.kubectl("get", "serfhealings", "-o", "name"))
        .as("they are deleted with their policy")
        .isEmpty();
  }

  private static void watchHealing(ChromeDriver browser) {
    awaitThat(
        "the node's tile changes",
        () -> texts(browser, "#tiles button[data-status=failed]").size() == 1);
    awaitThat(
        "all steps are shown as done", () -> texts(browser, "#open [data-state=Done]").size() == 3);
    awaitThat(
        "the timeline has the healing's Events",
        () -> texts(browser, "#timeline li").toString().contains("HealingStarted"));
    var failed = texts(browser, "#open strong").getFirst();
    browser.findElement(By.id("filter")).sendKeys(failed);
    assertThat(texts(browser, "#members tbody th")).containsExactly(failed);
  }

  @Test
  @Execution(ExecutionMode.SAME_THREAD)
  @Order(7)
  void eachQueryOfTheDashboardsFindsSomethingAfterAHealing() throws IOException {
    assumeThat(prometheus).isNotNull();
    var queries = new ArrayList<String>();
    var folder = Repository.path("charts/kserf/files/dashboards");
    for (var name : List.of("clusters.json", "healing.json")) {
      var dashboard = new ObjectMapper().readTree(folder.resolve(name).toFile());
      queries.addAll(dashboard.path("panels").findValuesAsText("expr"));
      queries.addAll(dashboard.path("templating").findValuesAsText("query"));
    }
    queries.removeIf("prometheus"::equals); // the kind of the data source
    queries.replaceAll(PlaygroundIT::asGrafanaSendsIt);

    await()
        .atMost(Duration.ofMinutes(1))
        .untilAsserted(
            () -> assertThat(queries).hasSizeGreaterThan(20).allMatch(prometheus::hasValue));
  }

  private static String asGrafanaSendsIt(String query) {
    return query
        .replaceFirst("label_values\\((.*), (\\w+)\\)", "group by ($2) ($1)")
        .replace("$namespace", "kserf-system")
        .replace("$job", "kserf-system/fleet-agent")
        .replaceAll("\\$__(rate_interval|range)", "10m");
  }

  @Test
  @Execution(ExecutionMode.SAME_THREAD)
  @Order(8)
  void everyPodReceivesAnEventAndAnswersAQueryAsTheGuideShows() {
    new EventGuide(playground).sendAnEventAndAQuery();
  }

  @Test
  @Execution(ExecutionMode.SAME_THREAD)
  @Order(9)
  void aFailureDuringAnOutageOfApiServerAndOperatorIsReportedAndHealedAfterwards() {
    // The guide to events shares this failure, and expects its pods to stay on their nodes.
    playground.shell("kubectl -n shop label pods --all kserf.io/interchangeable=false");
    playground.shell(DocumentedCommands.of("guides/heal-nodes.md", "serfhealingpolicy.yaml"));
    playground.shell(DocumentedCommands.of("guides/heal-nodes.md", "mode: Enforce"));
    playground.killComponent("kube-apiserver");
    playground.killComponent("operator");
    playground.shell("deploy/local/node off node-1");

    awaitThat("one member failed", () -> members("failed") == 1);

    // The page's commands wait until the node is tainted, and then turn it on.
    playground.shell(DocumentedCommands.of("guides/heal-nodes.md", "deploy/local/node off node-1"));
    playground.shell("kubectl delete serfhealingpolicy/heal; kubectl delete serfhealings --all");
    awaitThat("it is back", () -> members("alive") == 3 && members("failed") == 0);
    awaitThat("Kubernetes calls the node ready", () -> isReady("node-1"));
  }

  @Test
  @Execution(ExecutionMode.SAME_THREAD)
  @Order(10)
  void thePodsHaveHeardOfThatFailureAsTheGuideShows() {
    new EventGuide(playground).askAgainAndCleanUp();
  }

  @Test
  @Execution(ExecutionMode.SAME_THREAD)
  @Order(11)
  void anUpdateReplacesTheAgentsZoneByZoneAndNoneIsDeclaredFailed() throws Exception {
    int failures = failures();
    witness = Machine.start(playground, "vm-2", 10, Optional.of(playground.key()));
    awaitThat("it sees all", () -> witness.sees("alive") == 4);

    playground.kubectl(
        "patch",
        "serfcluster",
        "fleet",
        "--type=merge",
        "-p",
        "{\"spec\": {\"agent\": {\"logLevel\": \"Debug\"}}}");

    awaitThat("it is under way", () -> !update().isEmpty());
    playground.killComponent("operator");
    awaitThat("it is over", () -> update().isEmpty() && members("alive") == 4);
    // Each agent was created only after the previous one, in another zone, had been running for a
    // while.
    var made =
        playground
            .kubectl(
                "get",
                "pods",
                "-l",
                "app.kubernetes.io/instance=fleet",
                "--sort-by=.metadata.creationTimestamp",
                "-o",
                "jsonpath={range .items[*]}{.spec.nodeName} {.metadata.creationTimestamp}{'\\n"
                    + "'}{end}")
            .lines()
            .map(line -> line.split(" "))
            .toList();
    assertThat(made).extracting(pod -> pod[0]).containsExactly("node-1", "node-2", "node-3");
    assertThat(made).extracting(pod -> pod[1]).doesNotHaveDuplicates();
    assertThat(Files.readString(witness.log()))
        .contains("EventMemberLeave: node-1", "EventMemberJoin: node-1")
        .doesNotContain("EventMemberFailed");
    assertThat(failures()).isEqualTo(failures);
  }

  @Test
  @Execution(ExecutionMode.SAME_THREAD)
  @Order(12)
  void agentsLeaveAPortToAnotherPodAndMoveToOtherPorts() throws IOException {
    var changes = new PortChanges(playground);
    changes.moveToAPortOfAnotherPod();
    changes.moveToFreePorts();
  }

  @Test
  @Execution(ExecutionMode.SAME_THREAD)
  @Order(13)
  void deletingTheClusterMakesItsAgentsLeave() throws Exception {
    try {
      playground.kubectl("delete", "serfcluster", "fleet", "--wait=false");

      awaitThat("no agent runs", () -> playground.agents().isEmpty());
      awaitThat(
          "nothing that it owned is left",
          () ->
              playground
                  .kubectl(
                      "get",
                      "daemonsets,configmaps,secrets,services,pods",
                      "-l",
                      "app.kubernetes.io/instance=fleet",
                      "-o",
                      "name")
                  .isEmpty());
      awaitThat("serf says that all have left", () -> witness.sees("left") == 3);
    } finally {
      witness.close();
    }
  }

  private static int members(String status) {
    return playground.members(status);
  }

  private static boolean isReady(String node) {
    return playground
        .kubectl(
            "get", "node", node, "-o", "jsonpath={.status.conditions[?(@.type=='Ready')].status}")
        .equals("True");
  }

  private static String update() {
    return playground.status("update");
  }

  private static String events(String reason) {
    return playground.kubectl(
        "get",
        "events",
        "--field-selector",
        "reason=" + reason,
        "-o",
        "jsonpath={.items[*].message}{.items[*].note}");
  }

  private static void encrypt(String how) {
    playground.kubectl(
        "patch",
        "serfcluster",
        "fleet",
        "--type=merge",
        "-p",
        "{\"spec\": {\"encryption\": %s}}".formatted(how));
  }

  private static boolean isSettled() {
    return encryption("targetPhase").isEmpty();
  }

  private static String encryption(String field) {
    return playground.status("encryption", field);
  }

  private static String reason(String type) {
    return playground.condition(type, "reason");
  }

  /** How many Events report a failed member. */
  private static int failures() {
    return playground
        .kubectl("get", "events", "--field-selector", "reason=MemberFailed", "-o", "name")
        .lines()
        .toList()
        .size();
  }
}
