package io.kserf.cli.ui;

import static io.kserf.cli.ui.UiPageIT.ROW;
import static io.kserf.cli.ui.UiPageIT.click;
import static io.kserf.cli.ui.UiPageIT.onPage;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.binaries.Browser;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.openqa.selenium.chrome.ChromeDriver;

/**
 * Tests the web page of a simulated Kubernetes cluster in a browser. To update the screenshot in
 * the docs, run this test with {@code -Dkserf.ui.write=true}.
 */
@ExtendWith(BrowserOfTests.class)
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
          await().until(() -> Browser.texts(browser, "#nodes > li").size() == 2);
          assertThat(Browser.texts(browser, "#policies p"))
              .singleElement()
              .asString()
              .startsWith("Policy heal · unhealthy nodes: 1 of 23, limit 5");
          assertThat(Browser.texts(browser, "#nodes > li:first-child :is(p, span)"))
              .containsExactly(
                  " web8 is being healed",
                  "The node stopped responding.",
                  "5 of 5 agents report its member as failed; none of 5 agents can reach its port 10250",
                  "cordon: done",
                  "turn its machine off after 30s: in progress (power.example.org answers 202: still in progress)",
                  "release its pods and volumes: not started yet",
                  "Its pods are marked not ready.");
          assertThat(Browser.texts(browser, "#nodes > li:last-child :is(p, span)"))
              .containsExactly(
                  " web15 is not healed: only its agent has failed",
                  "The member failed.",
                  "its kubelet has renewed the node's Lease since its agent failed");
          assertThat(Browser.texts(browser, "#healing details li"))
              .singleElement()
              .asString()
              .endsWith("web3 is back");
          assertThat(Browser.texts(browser, "#clusters li"))
              .containsExactly(
                  "kserf-system/fleet (this one): 21 alive, 2 failed"
                      + "Degraded: the agent on node web15 has failed (OOMKilled)",
                  "edge/shop: 5 alive, 0 failed kubectl kserf -n edge -serfcluster=shop ui");

          assertThat(Browser.texts(browser, "#timeline li span"))
              .containsExactly(
                  "web24 joined",
                  "StepCompleted node web8: cordon: Done",
                  "web8 failed",
                  "web15 failed");

          click(browser, "#members [data-member=web5] th");
          assertThat(Browser.texts(browser, "#plan"))
              .containsExactly(
                  "If web5 fails and all evidence says that the node is down, policy heal does this:"
                      + " cordon, then turn its machine off after 30s, then release its pods and"
                      + " volumes.");
          click(browser, "#members [data-member=web24] th");
          assertThat(Browser.texts(browser, "#plan")).as("not on Kubernetes").containsExactly("");
          browser.executeScript("scrollTo(0, 0)");
          click(browser, "#members [data-member=web8] th");
          String kserf = "kubectl kserf -n kserf-system -serfcluster=fleet ";
          assertThat(Browser.texts(browser, "#commands code"))
              .containsExactly(
                  "kubectl describe node web8", kserf + "reachability", kserf + "force-leave web8");
          Browser.writePicture(browser, "ui.webp");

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
          await().until(() -> Browser.texts(browser, "#nodes > li").size() == 2);
          assertThat(Browser.texts(browser, "#unlisted"))
              .containsExactly(
                  "Failed, and either selected by no policy or not in its status yet: web7."
                      + " Not healed, because outside this Kubernetes cluster: web24.");
          click(browser, "#members [data-member=web5] th");
          assertThat(Browser.texts(browser, "#plan").getFirst())
              .startsWith("If web5 fails, its Node matches pool=web,rack notin (a,b), and all");

          String reference = "\"clusterRef\": {\"namespace\": \"kserf-system\", \"name\": ";
          publish(cluster, json.replace(reference + "\"fleet\"", reference + "\"other\""));
          await()
              .untilAsserted(
                  () ->
                      assertThat(Browser.texts(browser, "#unlisted").getFirst())
                          .startsWith(
                              "Not healed, because there is no healing policy for this cluster:"
                                  + " web7, web8, web15."));
          assertThat(Browser.texts(browser, "#plan"))
              .containsExactly(
                  "If web5 fails, its node is not healed: this cluster has no healing policy.");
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
                    "\"problems\": []",
                    """
                    "problems": [
                      {"resource": "SerfHealingPolicies", "since": "2026-05-04T10:15:00Z", "reason": "not allowed"}
                    ]"""));
    onPage(
        browser,
        cluster,
        () -> {
          await().until(() -> Browser.texts(browser, "#nodes > li").size() == 2);
          assertThat(Browser.texts(browser, "#policies .problem"))
              .singleElement()
              .asString()
              .startsWith("No node is healed: ");
          assertThat(Browser.texts(browser, "#nodes > li:last-child :is(p, span)"))
              .containsExactly(
                  " web15 is not healed: too many nodes are unhealthy",
                  "The member failed.",
                  "6 of 23 nodes are unhealthy, and the limit is 5");

          assertThat(Browser.texts(browser, "#clusters li"))
              .last()
              .asString()
              .matches("SerfHealingPolicies cannot be read \\(since .+\\): not allowed");

          publish(
              cluster,
              json.replace("\"currentStep\"", "\"blockedBy\": \"Paused\", \"currentStep\"")
                  .replace("\"reason\": \"Running\"", "\"reason\": \"Paused\"")
                  .replaceFirst("step fence: [^\"]+", "the node is paused"));
          await()
              .untilAsserted(
                  () ->
                      assertThat(Browser.texts(browser, "#nodes > li:first-child :is(p, span)"))
                          .contains(
                              " web8 is being healed, but waits: healing is paused",
                              "the node is paused"));

          publish(
              cluster,
              json.replace("\"Enforce\"", "\"Observe\"")
                  .replaceAll("\"state\": \"\\w+\"", "\"state\": \"DryRun\""));
          await()
              .untilAsserted(
                  () ->
                      assertThat(Browser.texts(browser, "#nodes > li:first-child :is(p, span)"))
                          .contains(
                              " web8 is down, but nothing is done: the policy only observes",
                              "cordon: not done (mode Observe)",
                              "Its pods would be marked not ready."));
        });
  }

  @Test
  void thePageFitsOnAPhone() throws IOException {
    onPage(
        browser,
        clusterOnKubernetes(SimulatedKubernetes.json()),
        () -> {
          browser.executeCdpCommand(
              "Emulation.setDeviceMetricsOverride",
              Map.of("width", 400, "height", 800, "deviceScaleFactor", 1, "mobile", true));
          await().until(() -> Browser.texts(browser, ROW).size() == 24);
          assertThat(browser.executeScript("return document.documentElement.scrollWidth"))
              .isEqualTo(400L);

          click(browser, "#members [data-member=web24] th");
          String bottom =
              "return document.querySelector('#selected').getBoundingClientRect().bottom";
          assertThat(((Number) browser.executeScript(bottom)).doubleValue()).isBetween(0.0, 800.0);
        });
  }

  private static SimulatedMembers clusterOnKubernetes(String json) {
    var cluster = new SimulatedMembers(24);
    cluster.put(8, "failed");
    cluster.put(9, "left");
    cluster.put(15, "failed");
    cluster.publish();
    cluster.tell(Duration.ofSeconds(58), "member-failed", "web8");
    cluster.tell(Duration.ofSeconds(5), "member-join", "web24");
    cluster.publishFrom("web1");
    publish(cluster, json);
    cluster.tellFromOperator(
        Duration.ofSeconds(44), "StepCompleted", "web8-1f3a9c", "node web8: cordon: Done");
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
