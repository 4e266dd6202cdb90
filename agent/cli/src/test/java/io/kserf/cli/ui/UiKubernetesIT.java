package io.kserf.cli.ui;

import static io.kserf.cli.ui.UiPageIT.ROW;
import static io.kserf.cli.ui.UiPageIT.awaitVerdict;
import static io.kserf.cli.ui.UiPageIT.click;
import static io.kserf.cli.ui.UiPageIT.onPage;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.binaries.Browser;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.openqa.selenium.chrome.ChromeDriver;

/**
 * Tests the web page of a simulated Kubernetes cluster in a browser. To update the screenshot in
 * the docs, run this test with {@code -Dkserf.ui.write=true}.
 */
@ExtendWith(BrowserOfTests.class)
@Tag("full")
class UiKubernetesIT {
  private final ChromeDriver browser;

  UiKubernetesIT(ChromeDriver browser) {
    this.browser = browser;
  }

  @Test
  void thePageSaysWhatIsDoneAboutAFailedNodeAndWhyAnotherIsNotHealed() throws IOException {
    var cluster = clusterOnKubernetes(SimulatedKubernetes.json());
    onPage(
        browser,
        cluster,
        () -> {
          resize(1440, 800);
          awaitVerdict(browser, "21 of 23 members alive");
          assertThat(Browser.texts(browser, "#verdict li"))
              .satisfiesExactly(
                  line ->
                      assertThat(line)
                          .startsWith("web8 in zone c failed for ")
                          .contains("cordoned, fencing; next: delete the Machine, due in "),
                  line ->
                      assertThat(line)
                          .isEqualTo(
                              "web15 in zone a failed for 12 min — not healed: only the agent has failed"));
          assertThat(Browser.texts(browser, "#open > :first-child li p > span"))
              .startsWith(
                  "Last heartbeat of its kubelet",
                  "Unreachable",
                  "Declared failed",
                  "Confirmed down",
                  "Cordon: done",
                  "Fencing")
              .last()
              .asString()
              .matches("Delete the Machine, due in [89] min");
          assertThat(Browser.texts(browser, "#open > :first-child li > small"))
              .startsWith("+6 s", "+3 s")
              .endsWith("+29 s");
          assertThat(Browser.texts(browser, "#open small"))
              .contains(
                  "Its pods are marked not ready.",
                  "its kubelet has renewed the node's Lease since its agent failed");
          assertThat(bottomOf("#overview")).as("visible without scrolling").isLessThan(800);
          Browser.writePicture(browser, "ui.webp");

          assertThat(Browser.texts(browser, "#facts li")).containsExactly("Healing: Enforce");
          assertThat(Browser.texts(browser, ":is(#problems, #policies) summary"))
              .containsExactly(
                  "Machine web8 is being turned off: waiting for a proof that the machine is off",
                  "The cluster is degraded: agent failed",
                  "Policy heal: 1 of 23 nodes unhealthy, limit 5");
          assertThat(Browser.texts(browser, "#past .incident summary"))
              .singleElement()
              .asString()
              .startsWith("web3: recovered");
          click(browser, "#past summary");
          click(browser, "#past .incident summary");
          assertThat(Browser.texts(browser, "#past li p > span"))
              .endsWith("Confirmed down", "Cordon", "Cordon: undone", "Recovered");
          assertThat(Browser.texts(browser, "#past li > small")).endsWith("+3 min", "+1 s");
          assertThat(Browser.texts(browser, "#clusters li"))
              .containsExactly(
                  "edge/shop: 5 alive, 0 failed kubectl kserf -n edge -serfcluster=shop ui");
          assertThat(Browser.texts(browser, "#timeline p > *"))
              .containsExactly(
                  "web24 joined",
                  "Event reload-config",
                  "Delivering: 11 of 12 pods and scripts",
                  "StepCompleted",
                  "node web8: cordon: Done",
                  "web8 failed",
                  "web8 became unreachable",
                  "web15 failed");

          click(browser, "#members [data-member=web5] th");
          assertThat(Browser.texts(browser, "#plan"))
              .containsExactly(
                  "Policy heal: cordon, then fence after 30s, then delete the Machine after 10m.");
          click(browser, "#members [data-member=web24] th");
          assertThat(Browser.texts(browser, "#plan")).as("not on Kubernetes").isEmpty();
          click(browser, "#members [data-member=web8] th");
          String kserf = "kubectl kserf -n kserf-system -serfcluster=fleet ";
          assertThat(Browser.texts(browser, "#commands code"))
              .containsExactly(
                  "kubectl describe node web8", kserf + "reachability", kserf + "force-leave web8");

          cluster.publish();
          await()
              .untilAsserted(
                  () ->
                      assertThat(Browser.texts(browser, "#commands code"))
                          .as("the agent can be reached directly")
                          .contains("kserf force-leave -rpc-addr=10.0.0.1:7373 web8"));
        });
  }

  @Test
  void thePageSaysWhichFailedMembersNoPolicyCovers() throws IOException {
    String json = SimulatedKubernetes.json();
    var cluster = clusterOnKubernetes(json);
    cluster.put(24, "failed");
    cluster.put(7, "failed");
    cluster.publish();
    publish(
        cluster,
        json.replace(
            "\"nodeSelector\": {}",
            """
 "nodeSelector": {
   "matchLabels": {"pool": "web"},
   "matchExpressions": [{"key": "rack", "operator": "NotIn", "values": ["a", "b"]}]
 }"""));

    onPage(
        browser,
        cluster,
        () -> {
          awaitVerdict(browser, "19 of 23 members alive");
          assertThat(Browser.texts(browser, "#open > * > small"))
              .contains(
                  "Not reported by any healing policy yet.",
                  "Not healed: outside this Kubernetes cluster.");
          click(browser, "#members [data-member=web5] th");
          assertThat(Browser.texts(browser, "#plan").getFirst())
              .startsWith("Policy heal, if the Node matches pool=web,rack notin (a,b): cordon");

          String reference = "\"clusterRef\": {\"namespace\": \"kserf-system\", \"name\": ";
          publish(cluster, json.replace(reference + "\"fleet\"", reference + "\"other\""));
          awaitFirstIncident("not healed: the cluster has no healing policy");
          assertThat(Browser.texts(browser, "#plan"))
              .containsExactly("Nothing is done, because the cluster has no healing policy.");
        });
  }

  @Test
  void thePageSaysWhyNothingIsDone() throws IOException {
    String json = SimulatedKubernetes.json();
    var cluster =
        clusterOnKubernetes(
            json.replace("\"AgentDown\"", "\"NodeDown\", \"blockedBy\": \"Storm\"")
                .replace(
                    "its kubelet has renewed the node's Lease since its agent failed",
                    "6 of 23 nodes are unhealthy, and the limit is 5")
                .replace(
                    "\"HealingAllowed\", \"status\": \"True\"",
                    "\"HealingAllowed\", \"status\": \"False\"")
                .replace(
                    "\"FencingReady\", \"status\": \"True\", \"reason\": \"AsExpected",
                    "\"FencingReady\", \"status\": \"False\", \"reason\": \"PreflightFailed")
                .replace("\"Idle\"", "\"Using\"")
                .replace(
                    "\"problems\": []",
                    """
                    "problems": [
                      {"resource": "SerfHealingPolicies", "since": "2026-05-04T10:15:00Z", "reason": "not allowed"}
                    ]"""));
    onPage(
        browser,
        cluster,
        () -> {
          awaitVerdict(browser, "21 of 23 members alive");
          assertThat(Browser.texts(browser, "#verdict li").getLast())
              .endsWith("not healed: too many nodes are unhealthy");
          assertThat(Browser.texts(browser, "#open small"))
              .contains("6 of 23 nodes are unhealthy, and the limit is 5");
          assertThat(Browser.texts(browser, "#problems summary"))
              .anyMatch(problem -> problem.startsWith("Policy heal cannot heal now"))
              .contains(
                  "Policy heal cannot fence every node: preflight failed",
                  "SerfHealingPolicies cannot be read");
          assertThat(Browser.texts(browser, "#facts li"))
              .contains("Key rotation: switching to the new key (2 of 3)");

          publish(
              cluster,
              json.replace("\"currentStep\"", "\"blockedBy\": \"Paused\", \"currentStep\"")
                  .replace("\"reason\": \"Running\"", "\"reason\": \"Paused\"")
                  .replaceFirst("step fence: [^\"]+", "the node is paused"));
          awaitFirstIncident("waiting: healing is paused");
          assertThat(Browser.texts(browser, "#open li"))
              .contains("The node is paused", "Delete the Machine");

          publish(
              cluster,
              json.replace("\"Enforce\"", "\"Observe\"")
                  .replaceAll("\"phase\": \"\\w+\"", "\"phase\": \"DryRun\""));
          awaitFirstIncident("nothing is done: the policy only observes");
          assertThat(Browser.texts(browser, "#facts li")).containsExactly("Healing: Observe");
          assertThat(Browser.texts(browser, "#open :is(p > span, small)"))
              .contains("Cordon: only observed", "Its pods would be marked not ready.");
        });
  }

  @Test
  void aTimelineKeepsTheFailureWhenTheMemberIsBrieflyUnreachableLater() throws IOException {
    var cluster =
        clusterOnKubernetes(
            SimulatedKubernetes.json()
                .replace("\"reason\": \"Running\"", "\"reason\": \"Recovering\""));
    cluster.tell(Duration.ofSeconds(4), "member-join", "web8");
    cluster.tell(Duration.ofSeconds(3), "member-unreachable", "web8");
    cluster.tell(Duration.ofSeconds(2), "member-reachable", "web8");
    cluster.put(8, "alive");
    cluster.publish();
    onPage(
        browser,
        cluster,
        () -> {
          awaitVerdict(browser, "22 of 23 members alive");
          assertThat(Browser.texts(browser, "#open > :first-child li p > span"))
              .containsSubsequence(
                  "Declared failed", "Confirmed down", "Alive again", "Unreachable", "Alive again")
              .doesNotContain("Release pods and volumes");
          awaitFirstIncident("cordoned, fencing; the steps are undone once the node is stable");
        });
  }

  @Test
  void aMemberThatOnlyTheOperatorSuspectsIsNotCalledAlive() throws IOException {
    var cluster = clusterOnKubernetes(SimulatedKubernetes.json());
    cluster.put(15, "alive");
    cluster.publish();
    onPage(
        browser,
        cluster,
        () -> {
          awaitVerdict(browser, "22 of 23 members alive");
          assertThat(Browser.texts(browser, "#verdict li").getLast())
              .startsWith("web15 in zone a suspected by the operator — ");
          assertThat(Browser.texts(browser, ".incident[data-status=warning] summary"))
              .anyMatch(text -> text.contains("web15"));
        });
  }

  @Test
  void membersWithoutAZoneTagAreGroupedByTheZonesOfTheirNodes() throws IOException {
    var cluster = new SimulatedMembers(0);
    cluster.put("web8", 8, "failed", "", 0, 0);
    cluster.publish();
    String address = "\"address\": \"10.0.0.9:7946\"";
    publish(cluster, SimulatedKubernetes.json().replace(address, address + ", \"zone\": \"west\""));
    onPage(
        browser,
        cluster,
        () -> {
          awaitVerdict(browser, "0 of 1 members alive");
          assertThat(Browser.texts(browser, "#tiles h3")).containsExactly("zone west");
        });
  }

  @Test
  void thePageFitsOnAPhone() throws IOException {
    onPage(
        browser,
        clusterOnKubernetes(SimulatedKubernetes.json()),
        () -> {
          resize(400, 800);
          await().until(() -> Browser.texts(browser, ROW).size() == 24);
          assertThat(browser.executeScript("return document.documentElement.scrollWidth"))
              .isEqualTo(400L);

          click(browser, "#members [data-member=web24] th");
          assertThat(bottomOf("#selected")).isBetween(0.0, 801.0);
        });
  }

  private void awaitFirstIncident(String action) {
    await()
        .untilAsserted(
            () -> assertThat(Browser.texts(browser, "#verdict li").getFirst()).endsWith(action));
  }

  private void resize(int width, int height) {
    browser.executeCdpCommand(
        "Emulation.setDeviceMetricsOverride",
        Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", true));
  }

  @AfterEach
  void restoreSize() {
    browser.executeCdpCommand("Emulation.clearDeviceMetricsOverride", Map.of());
  }

  private double bottomOf(String selector) {
    String script = "return document.querySelector(arguments[0]).getBoundingClientRect().bottom";
    return ((Number) browser.executeScript(script, selector)).doubleValue();
  }

  private static SimulatedMembers clusterOnKubernetes(String json) {
    var cluster = new SimulatedMembers(24);
    cluster.put(8, "failed");
    cluster.put(9, "left");
    cluster.put(15, "failed");
    cluster.publish();
    cluster.tell(Duration.ofSeconds(61), "member-unreachable", "web8");
    cluster.tell(Duration.ofSeconds(58), "member-failed", "web8");
    cluster.tell(Duration.ofSeconds(5), "member-join", "web24");
    cluster.publishFrom("web1");
    publish(cluster, json);
    cluster.tellFromOperator(
        Duration.ofSeconds(56), "StepCompleted", "web8-1f3a9c", "node web8: cordon: Done");
    cluster.tellFromOperator(
        Duration.ofSeconds(20), "StepCompleted", "shop1-c41d08", "node shop1: …");
    cluster.tellFromOperator(
        Duration.ofMinutes(12), "MemberFailed", "", "member web15 (10.0.0.16:7946) failed");
    return cluster;
  }

  private static void publish(SimulatedMembers cluster, String kubernetes) {
    var view = SimulatedKubernetes.view(kubernetes);
    cluster.feed().update(before -> before.withKubernetes(view));
  }
}
