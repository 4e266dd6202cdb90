package io.kserf.cli.ui;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.kserf.binaries.Browser;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.openqa.selenium.By;
import org.openqa.selenium.Dimension;
import org.openqa.selenium.Keys;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;

/** The web page in a browser, with simulated members. */
@ExtendWith(BrowserOfTests.class)
class UiPageIT {
  private static final String HOST = "127.0.0.1";

  static final String ROW = "#members tbody tr";

  private final ChromeDriver browser;

  UiPageIT(ChromeDriver browser) {
    this.browser = browser;
  }

  @Test
  void manyMembersAreFoldedIntoGroupsThatOpenByAClick() throws IOException {
    onPage(
        new SimulatedMembers(1000),
        () -> {
          await()
              .untilAsserted(
                  () ->
                      assertThat(Browser.texts(browser, "#labels text"))
                          .containsExactlyInAnyOrder(
                              "zone=a (333)", "zone=b (334)", "zone=c (333)"));

          click(browser, "#points > [aria-label^='zone=a']");
          assertThat(Browser.texts(browser, "#matches")).containsExactly("333 of 1000 members");
          assertThat(Browser.texts(browser, "#labels text"))
              .allMatch(label -> label.startsWith("near=web"));

          click(browser, "#points > [aria-label^='near=']");
          assertThat(Browser.texts(browser, "#labels text"))
              .hasSizeBetween(1, 100)
              .allMatch(label -> label.matches("web\\d+"));
        });
  }

  @Test
  void theUserChoosesTheTagOfTheGroups() throws IOException {
    onPage(
        new SimulatedMembers(30),
        () -> {
          await().until(() -> Browser.texts(browser, "#points > *").size() == 30);
          click(browser, "#grouping option[value=role]");
          assertThat(Browser.texts(browser, "#labels text"))
              .containsExactlyInAnyOrder("role=db (7)", "role=web (23)");

          click(browser, "#points > [aria-label^='role=db']");
          assertThat(Browser.texts(browser, "#matches")).containsExactly("7 of 30 members");
          assertThat(browser.findElements(By.cssSelector("#points > *"))).hasSize(30);
        });
  }

  @Test
  void anAbsurdCoordinateLeavesRoomForTheOthers() throws IOException {
    var cluster = new SimulatedMembers(30);
    cluster.locate(7, "alive", 5, -5);
    cluster.publish();
    String extent =
        """
        const places = [...document.querySelectorAll('#points > :not([aria-label^="web7,"])')]
          .map((point) => new DOMMatrix(point.style.transform));
        const width = (values) => Math.max(...values) - Math.min(...values);
        return Math.hypot(width(places.map(({e}) => e)), width(places.map(({f}) => f)));
        """;
    onPage(
        cluster,
        () -> {
          await().until(() -> Browser.texts(browser, "#points > *").size() == 30);
          assertThat(((Number) browser.executeScript(extent)).doubleValue()).isGreaterThan(150);
        });
  }

  @Test
  void pointsStayWhereTheyAreWhileCoordinatesHardlyChange() throws IOException {
    var cluster = new SimulatedMembers(120);
    String farthestMove =
        """
        const points = [...document.querySelectorAll('#points > *')];
        const places = new Map(points.map((point) => [point.dataset.member, new DOMMatrix(point.style.transform)]));
        const before = window.before ?? places;
        window.before = places;
        return Math.max(...[...places].map(([name, {e, f}]) => Math.hypot(e - before.get(name).e, f - before.get(name).f)));
        """;
    onPage(
        cluster,
        () -> {
          await().until(() -> Browser.texts(browser, "#points > *").size() == 120);
          browser.executeScript(farthestMove);
          for (int i = 1; i <= 120; i++) {
            cluster.put(i, i == 1 ? "failed" : "alive");
          }
          cluster.publish();
          await().until(() -> browser.getTitle().startsWith("1 failed"));
          assertThat(((Number) browser.executeScript(farthestMove)).doubleValue()).isLessThan(5);
        });
  }

  @Test
  void aClickOnAMemberShowsTheCommandsForItsStatus() throws IOException {
    var cluster = new SimulatedMembers(24);
    cluster.put(8, "failed");
    cluster.put(9, "left");
    cluster.publish();
    onPage(
        cluster,
        () -> {
          await().until(() -> Browser.texts(browser, ROW).size() == 24);
          assertThat(Browser.texts(browser, "#trips tbody tr"))
              .satisfiesExactly(
                  row -> assertThat(row).matches("a[0-9.]+ ms(8|7)[0-9.]* ms1[0-9] ms"),
                  row -> assertThat(row).startsWith("b"),
                  row -> assertThat(row).startsWith("c"));
          assertThat(Browser.texts(browser, "#trips p").getFirst()).startsWith("Slowest: a – c 1");

          click(browser, "#points [data-member=web9]");
          assertThat(Browser.texts(browser, "#commands code"))
              .containsExactly("kserf force-leave -prune -rpc-addr=10.0.0.1:7373 web9");
          browser.findElement(By.cssSelector("#commands code")).sendKeys("");
          assertThat(browser.executeScript("return getSelection().toString()"))
              .isEqualTo("kserf force-leave -prune -rpc-addr=10.0.0.1:7373 web9");
          browser.findElement(By.cssSelector("[data-member=web8] th span")).sendKeys(Keys.ENTER);
          assertThat(Browser.texts(browser, "#commands code"))
              .containsExactly(
                  "kserf reachability -rpc-addr=10.0.0.1:7373",
                  "kserf force-leave -rpc-addr=10.0.0.1:7373 web8");
          click(browser, "[data-choice='status=failed']");
          assertThat(Browser.texts(browser, "#commands code"))
              .containsExactly(
                  "kserf reachability -rpc-addr=10.0.0.1:7373",
                  "kserf members -status=failed -rpc-addr=10.0.0.1:7373");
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
  void longNamesAndOddTagsLeaveTheTableReadable() throws IOException {
    var cluster = new SimulatedMembers(3);
    String name = "ip-10-0-12-34.eu-central-1.compute.internal";
    cluster.put(name, 4, "alive", "a \"b\" c", 0, 0);
    cluster.publish();
    String widthOfTags =
        "return document.querySelector('#members [data-column=tags]').getBoundingClientRect().width";
    onPage(
        cluster,
        () -> {
          await().until(() -> Browser.texts(browser, ROW).size() == 4);
          assertThat(((Number) browser.executeScript(widthOfTags)).doubleValue())
              .isGreaterThan(150);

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
  void theTableHasTheColumnsThatTheUserChose() throws IOException {
    onPage(
        new SimulatedMembers(3),
        () -> {
          await().until(() -> Browser.texts(browser, ROW).size() == 3);
          click(browser, "#columns summary");
          await().until(() -> Browser.texts(browser, "#columns label").contains(" zone"));
          click(browser, "#columns [value=address]");
          click(browser, "#columns [value=tags]");
          click(browser, "#columns [value=protocol]");
          click(browser, "#columns [value='zone=']");
          List<String> chosen = List.of("Name", "Status", "Since", "Protocol", "zone");
          assertThat(Browser.texts(browser, "#members th[scope=col]")).isEqualTo(chosen);
          assertThat(Browser.texts(browser, ROW + ":first-child > *"))
              .containsExactly("web1", " alive", "", "5", "b");

          browser.navigate().refresh();
          await().until(() -> Browser.texts(browser, ROW).size() == 3);
          assertThat(Browser.texts(browser, "#members th[scope=col]")).isEqualTo(chosen);
        });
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
          assertThat(Browser.texts(browser, "[data-member=web15] [data-column=status]"))
              .containsExactly(" alive failed 4 times in 10 min");
          assertThat(Browser.texts(browser, "[data-member=web8] [data-column=since]"))
              .singleElement()
              .asString()
              .contains(":");
          assertThat(Browser.texts(browser, "#timeline li span"))
              .startsWith(
                  "web8 failed",
                  "a gossip key became the primary one",
                  "web15 joined",
                  "web15 failed 4 times in 10 min")
              .endsWith("web15 joined", "web15 failed");

          browser.findElement(By.id("filter")).sendKeys("web8");
          assertThat(Browser.texts(browser, "#timeline li span"))
              .containsExactly("web8 failed", "a gossip key became the primary one");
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

  static void click(ChromeDriver browser, String selector) {
    browser.findElement(By.cssSelector(selector)).click();
  }
}
