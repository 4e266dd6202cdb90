package io.kserf.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kserf.binaries.Browser;
import io.kserf.cli.ui.BrowserOfTests;
import io.kserf.daemon.Loopback;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.chrome.ChromeDriver;

/** The web page in a browser, with real agents. */
@ExtendWith(BrowserOfTests.class)
@Tag("full")
class UiIT {
  private static final String A = Loopback.address(84);
  private static final String B = Loopback.address(85);
  private static final String C = Loopback.address(86);
  private static final String SCRIPT = "<script>document.title='changed'</script>";

  private static final String ROW = "#members tbody tr";

  private final ChromeDriver browser;

  @TempDir Path directory;

  UiIT(ChromeDriver browser) {
    this.browser = browser;
  }

  @Test
  void thePageShowsMembersAndTheirFailures() throws IOException, InterruptedException {
    try (var a = agent("a", A, "zone=1").awaitRunning();
        var b = agent("b", B, "zone=1").awaitRunning();
        var c = agent("c", C, "zone=" + SCRIPT).awaitRunning();
        var ui =
            AgentProcess.kserf(
                directory,
                Map.of("DISPLAY", "", "WAYLAND_DISPLAY", ""),
                List.of("ui", "-rpc-addr=" + A + ":7373"))) {
      ui.awaitLine("http://");
      browser.get(ui.text().replaceAll("(?s).*(http://\\S+).*", "$1"));
      await().until(() -> Browser.texts(browser, ROW).size() == 3);
      await().until(() -> Browser.texts(browser, "#tiles button[data-status=alive]").size() == 3);
      assertThat(Browser.texts(browser, ROW)).last().asString().contains("zone=" + SCRIPT);
      browser.findElement(By.id("compare")).click();
      await()
          .until(
              () ->
                  Browser.texts(browser, "#comparison li")
                      .equals(List.of("a, b, c see 3 members alive")));

      b.signal("KILL");
      await().until(() -> Browser.texts(browser, "#tiles button[data-status=failed]").size() == 1);
      assertThat(Browser.texts(browser, ROW).getFirst()).startsWith("b failed");
      await().until(() -> Browser.texts(browser, "#timeline li span").contains("b failed"));

      By failed = By.cssSelector("[data-choice='status=failed']");
      browser.findElement(failed).click();
      assertThat(Browser.texts(browser, ROW)).singleElement().asString().startsWith("b failed");
      browser.findElement(failed).click();
      browser.findElement(By.id("filter")).sendKeys("zone=1 status=alive");
      assertThat(Browser.texts(browser, ROW)).singleElement().asString().startsWith("a alive");
      browser.navigate().refresh();
      await().until(() -> Browser.texts(browser, ROW).size() == 1);

      a.signal("KILL");
      await()
          .until(
              () -> Browser.texts(browser, "#outage").getFirst().startsWith("Connection lost: "));
      assertThat(browser.getTitle()).isEqualTo("1 failed – Serf cluster");
      assertThat(browser.manage().logs().get("browser")).isEmpty();
      assertThat(ui.signal("INT").exit()).isZero();
    }
  }

  private AgentProcess agent(String name, String ip, String tag) throws IOException {
    return AgentProcess.agent(
        directory,
        name,
        ip,
        "-profile=fast",
        // A starved agent must not fail. A killed agent still fails soon, as its port is closed.
        "-failure-timeout=20s",
        "-tag=" + tag,
        "-retry-join=" + A,
        "-retry-interval=1s");
  }
}
