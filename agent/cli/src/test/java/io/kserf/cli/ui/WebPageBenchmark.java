package io.kserf.cli.ui;

import static org.awaitility.Awaitility.await;

import io.kserf.binaries.Browser;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.chrome.ChromeDriver;

/** Measures the browser's load for a large cluster. Run it with {@code kserf-bench web-page}. */
class WebPageBenchmark {
  private static final int MEMBERS = Integer.getInteger("page.members", 5000);
  private static final int CHANGES = 40;

  /** This many members get a new coordinate with each poll of the agent. */
  private static final int MOVED = MEMBERS / 20;

  private static final Set<String> UPDATE =
      Set.of("ScriptDuration", "RecalcStyleDuration", "LayoutDuration");

  /** Also includes receiving data, painting and animation. */
  private static final Set<String> ALL = Set.of("TaskDuration");

  private static final String NOTE_FIRST_VIEW =
      """
      new MutationObserver((changes, observer) => {
        if (document.querySelector('#tiles > *')) {
          observer.disconnect();
          requestAnimationFrame(() => setTimeout(() => window.firstView = performance.now()));
        }
      }).observe(document, {childList: true, subtree: true});
      """;

  @Test
  void costsOfALargeCluster() throws Exception {
    var cluster = new SimulatedMembers(MEMBERS);
    try (var server =
        UiServer.start(new InetSocketAddress("127.0.0.1", 0), cluster.feed(), cluster::compare)) {
      ChromeDriver browser = Browser.openOrSkip();
      try {
        browser.executeCdpCommand(
            "Page.addScriptToEvaluateOnNewDocument", Map.of("source", NOTE_FIRST_VIEW));
        browser.executeCdpCommand("Performance.enable", Map.of("timeDomain", "threadTicks"));
        browser.get("http://127.0.0.1:" + server.address().getPort());
        await().until(() -> browser.executeScript("return window.firstView") != null);
        System.out.printf(
            "%d members: first view after %.0f ms%n",
            MEMBERS, ((Number) browser.executeScript("return window.firstView")).doubleValue());

        double update = busySeconds(browser, UPDATE);
        double all = busySeconds(browser, ALL);
        for (int change = 1; change <= CHANGES; change++) {
          for (int i = 0; i < MOVED; i++) {
            cluster.put(1 + (change * MOVED + i) % MEMBERS, i == 0 ? "failed" : "alive");
          }
          cluster.publish();
          String title = Math.min(change, MEMBERS / MOVED) + " failed – Serf cluster";
          await().until(() -> browser.getTitle().equals(title));
        }
        System.out.printf(
            "%d members: a change takes %.1f ms of scripts and layout, %.1f ms with painting%n",
            MEMBERS,
            1000 * (busySeconds(browser, UPDATE) - update) / CHANGES,
            1000 * (busySeconds(browser, ALL) - all) / CHANGES);
      } finally {
        browser.quit();
      }
    }
  }

  /** Returns the CPU time that the page's thread has spent on these activities. */
  @SuppressWarnings("unchecked")
  private static double busySeconds(ChromeDriver browser, Set<String> durations) {
    var metrics =
        (List<Map<String, Object>>)
            browser.executeCdpCommand("Performance.getMetrics", Map.of()).get("metrics");
    return metrics.stream()
        .filter(metric -> durations.contains(metric.get("name")))
        .mapToDouble(metric -> ((Number) metric.get("value")).doubleValue())
        .sum();
  }
}
