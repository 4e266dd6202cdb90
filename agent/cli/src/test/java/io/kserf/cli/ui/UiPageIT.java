package io.kserf.cli.ui;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.kserf.binaries.Browser;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.openqa.selenium.By;
import org.openqa.selenium.Dimension;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;

/** The web page in a browser, with simulated members. */
@ExtendWith(BrowserOfTests.class)
@Tag("full")
class UiPageIT {
  private static final String HOST = "127.0.0.1";

  static final String ROW = "#members tbody tr";

  private final ChromeDriver browser;

  UiPageIT(ChromeDriver browser) {
    this.browser = browser;
  }

  @Test
  void aLostZoneOfALargeClusterIsOneIncident() throws IOException {
    var cluster = new SimulatedMembers(1000);
    onPage(
        cluster,
        () -> {
          awaitVerdict(browser, "All 1,000 members alive");
          for (int i = 3; i <= 1000; i += 3) {
            cluster.put(i, "failed");
          }
          cluster.publish();
          awaitVerdict(browser, "667 of 1,000 members alive");
          assertThat(Browser.texts(browser, "#verdict li"))
              .as("without a time, since none is known")
              .containsExactly("All 333 members in zone a failed");
          assertThat(Browser.texts(browser, "#tiles small"))
              .containsExactly("333 of 333 failed", "334 alive", "333 alive");

          click(browser, "#tiles [aria-label='zone c'] svg");
          assertThat(Browser.texts(browser, "#selected .chip")).contains("zone=c");
          click(browser, "#tiles [data-choice='zone=b']");
          assertThat(Browser.texts(browser, "#matches")).containsExactly("334 of 1,000 members");
          assertThat(matches(browser, "near=web1")).isEqualTo("100 of 1,000 members");
        });
  }

  @Test
  void anIncidentFollowsAMemberFromUnreachableToFailed() throws IOException {
    var cluster = new SimulatedMembers(12);
    cluster.tell(Duration.ofMinutes(9), "member-unreachable", "web7");
    cluster.tell(Duration.ofMinutes(8), "member-reachable", "web7");
    cluster.tell(Duration.ofMinutes(5), "member-unreachable", "web7");
    cluster.makeUnreachable(7);
    cluster.publish();
    onPage(
        cluster,
        () -> {
          awaitVerdict(browser, "11 of 12 members alive");
          assertThat(Browser.texts(browser, "#verdict li"))
              .containsExactly("web7 in zone b unreachable for 5 min");
          assertThat(Browser.texts(browser, ROW).getFirst()).startsWith("web7 unreachable");

          cluster.tell(Duration.ofMinutes(2), "member-failed", "web7");
          cluster.put(7, "failed");
          cluster.publish();
          await().until(() -> browser.getTitle().startsWith("1 failed"));
          assertThat(Browser.texts(browser, "#verdict li"))
              .containsExactly("web7 in zone b failed for 2 min");
          assertThat(Browser.texts(browser, "#open li > :is(p, small)"))
              .containsExactly("Unreachable", "Declared failed", "+3 min");
        });
  }

  @Test
  void theUserChoosesTheTagOfTheGroups() throws IOException {
    onPage(
        new SimulatedMembers(30),
        () -> {
          awaitVerdict(browser, "All 30 members alive");
          assertThat(Browser.texts(browser, "#trips tbody tr"))
              .satisfiesExactly(
                  row -> assertThat(row).matches("a[0-9.]+ ms(8|7)[0-9.]* ms1[0-9] ms"),
                  row -> assertThat(row).startsWith("b"),
                  row -> assertThat(row).startsWith("c"));
          click(browser, "#zones option[value=role]");
          assertThat(Browser.texts(browser, "#tiles :is(h3, small)"))
              .containsExactly("role db", "7 alive", "role web", "23 alive");
        });
  }

  @Test
  void theDetailsOfAMemberOpenBelowItsRowWithTheCommandsForItsStatus() throws IOException {
    var cluster = new SimulatedMembers(24);
    cluster.put(8, "failed");
    cluster.put(9, "left");
    cluster.publish();
    onPage(
        cluster,
        () -> {
          awaitVerdict(browser, "22 of 23 members alive");
          click(browser, "#tiles [data-member=web9]");
          assertThat(Browser.texts(browser, "[data-member=web9] + #selected code"))
              .containsExactly("kserf force-leave -prune -rpc-addr=10.0.0.1:7373 web9");
          browser.findElement(By.cssSelector("#commands code")).sendKeys("");
          assertThat(browser.executeScript("return getSelection().toString()"))
              .isEqualTo("kserf force-leave -prune -rpc-addr=10.0.0.1:7373 web9");

          browser.findElement(By.cssSelector("[data-member=web8] th span")).sendKeys(Keys.ENTER);
          assertThat(Browser.texts(browser, "#commands code"))
              .containsExactly(
                  "kserf reachability -rpc-addr=10.0.0.1:7373",
                  "kserf force-leave -rpc-addr=10.0.0.1:7373 web8");
          browser.switchTo().activeElement().sendKeys(Keys.ENTER);
          assertThat(Browser.texts(browser, "#selected")).isEmpty();

          browser.findElement(By.cssSelector("#tiles [data-member=web3]")).sendKeys(Keys.RIGHT);
          assertThat(browser.switchTo().activeElement().getAccessibleName())
              .isEqualTo("web6: alive");
        });
  }

  @Test
  void aClusterThatAllMembersHaveLeftIsNotShownAsHealthy() throws IOException {
    var cluster = new SimulatedMembers(1);
    cluster.put(1, "left");
    cluster.publish();
    onPage(
        cluster,
        () -> {
          awaitVerdict(browser, "No active members are known");
          assertThat(Browser.texts(browser, "#verdict[data-status=warning] h2")).hasSize(1);
        });
  }

  @Test
  void theFilterComparesVersions() throws IOException {
    onPage(
        new SimulatedMembers(24),
        () -> {
          await().until(() -> Browser.texts(browser, ROW).size() == 24);
          assertThat(matches(browser, "version<1.10")).isEqualTo("4 of 24 members");
          assertThat(matches(browser, "version>=1.9")).isEqualTo("24 of 24 members");
          assertThat(matches(browser, "version>1.9.0 zone!=a")).isEqualTo("13 of 24 members");
          assertThat(matches(browser, "role<2")).isEqualTo("0 of 24 members");
        });
  }

  @Test
  void theFilterAcceptsTheShortNameThatTheTableShowsForATag() throws IOException {
    var cluster = new SimulatedMembers(3);
    cluster.setTags(1, Map.of("topology.kubernetes.io/zone", "west"));
    cluster.publish();
    onPage(
        cluster,
        () -> {
          await().until(() -> Browser.texts(browser, ROW).size() == 3);
          assertThat(matches(browser, "zone=west")).isEqualTo("1 of 3 members");
          assertThat(matches(browser, "zone!=west")).isEqualTo("2 of 3 members");
        });
  }

  @Test
  void longNamesAndOddTagsLeaveTheTableReadable() throws IOException {
    var cluster = new SimulatedMembers(3);
    String name = "ip-10-0-12-34.eu-central-1.compute.internal";
    cluster.put(name, 4, "alive", "a \"b\" c", 0, 0);
    cluster.publish();
    onPage(
        cluster,
        () -> {
          await().until(() -> Browser.texts(browser, ROW).size() == 4);
          assertThat(browser.findElement(By.cssSelector(ROW)).getSize().height).isLessThan(40);

          click(browser, "[data-choice^='zone=a \"']");
          assertThat(Browser.texts(browser, "#members tbody th")).containsExactly(name);
          assertThat(matches(browser, "zone=\"a \"\"b\"\" c\"")).isEqualTo("1 of 4 members");
        });
  }

  @Test
  void thePageComesBackAfterAnHttpError() throws IOException, InterruptedException {
    var cluster = new SimulatedMembers(3);
    InetSocketAddress address;
    try (var server =
        UiServer.start(new InetSocketAddress(HOST, 0), cluster.feed(), cluster::compare)) {
      address = server.address();
      browser.get("http://%s:%d/".formatted(HOST, address.getPort()));
      await().until(() -> Browser.texts(browser, ROW).size() == 3);
    }
    awaitVerdict(browser, "All 3 members alive when the connection was lost");
    var refused = new CountDownLatch(1);
    HttpServer proxy = HttpServer.create(address, 0);
    proxy.createContext(
        "/",
        exchange -> {
          exchange.sendResponseHeaders(502, -1);
          exchange.close();
          refused.countDown();
        });
    proxy.start();
    assertThat(refused.await(1, TimeUnit.MINUTES)).isTrue();
    proxy.stop(0);
    try (var _ = UiServer.start(address, cluster.feed(), cluster::compare)) {
      await().until(() -> !browser.findElement(By.id("outage")).isDisplayed());
    }
  }

  private static String matches(ChromeDriver browser, String filter) {
    WebElement input = browser.findElement(By.id("filter"));
    input.clear();
    input.sendKeys(filter);
    return Browser.texts(browser, "#matches").getFirst();
  }

  @Test
  void aMemberThatFailsAgainAndAgainStandsOut() throws IOException {
    var cluster = new SimulatedMembers(24);
    for (int minute = 8; minute >= 2; minute -= 2) {
      cluster.tell(Duration.ofMinutes(minute), "member-failed", "web15");
      cluster.tell(Duration.ofMinutes(minute - 1), "member-join", "web15");
    }
    cluster.tellOfQuery(Duration.ofSeconds(55), "_serf_use-key");
    cluster.tell(Duration.ofSeconds(50), "member-failed", "web8");
    cluster.put(8, "failed");
    cluster.publish();
    onPage(
        cluster,
        () -> {
          await().until(() -> Browser.texts(browser, ROW).size() == 24);
          assertThat(Browser.texts(browser, "[data-member=web15] .flapping")).hasSize(1);
          assertThat(Browser.texts(browser, ROW).getFirst()).matches("web8 failed.*:\\d\\d.*");
          assertThat(Browser.texts(browser, "#timeline li span"))
              .startsWith(
                  "web8 failed",
                  "Primary gossip key changed",
                  "web15 joined",
                  "web15 failed 4 times in 10 min")
              .endsWith("web15 joined", "web15 failed");

          browser.findElement(By.id("filter")).sendKeys("web8");
          assertThat(Browser.texts(browser, "#timeline li span"))
              .containsExactly("web8 failed", "Primary gossip key changed");
        });
  }

  private void onPage(SimulatedMembers cluster, Runnable test) throws IOException {
    onPage(browser, cluster, test);
  }

  /** Opens the page for these members, and checks that its scripts cause no errors. */
  static void onPage(ChromeDriver browser, SimulatedMembers cluster, Runnable test)
      throws IOException {
    try (var server =
        UiServer.start(new InetSocketAddress(HOST, 0), cluster.feed(), cluster::compare)) {
      browser.manage().window().setSize(new Dimension(1280, 1400));
      browser.get("http://%s:%d/".formatted(HOST, server.address().getPort()));
      test.run();
      assertThat(browser.manage().logs().get("browser")).isEmpty();
    }
  }

  static void awaitVerdict(ChromeDriver browser, String verdict) {
    await()
        .untilAsserted(
            () -> assertThat(Browser.texts(browser, "#verdict h2")).containsExactly(verdict));
  }

  static void click(ChromeDriver browser, String selector) {
    browser.findElement(By.cssSelector(selector)).click();
  }
}
