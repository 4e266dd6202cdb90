package io.kserf.binaries;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;

/** Headless Chromium, for tests of web pages. */
public final class Browser {
  private Browser() {}

  /**
   * Starts the browser. If it is unavailable, skips the calling test like {@link
   * FetchedBinary#orSkip}.
   */
  public static ChromeDriver openOrSkip() {
    Path driver = FetchedBinary.CHROMEDRIVER.orSkip();
    var options = new ChromeOptions();
    options.setBinary(driver.resolveSibling("chromium").toFile());
    // Chromium's sandbox does not work for root, nor in many containers.
    options.addArguments(
        "--headless=new",
        "--no-sandbox",
        "--window-size=1280,800",
        "--force-prefers-reduced-motion");
    var service = new ChromeDriverService.Builder().usingDriverExecutable(driver.toFile()).build();
    return new ChromeDriver(service, options);
  }

  /**
   * Saves a screenshot in docs if the system property {@code kserf.ui.write} is set, and otherwise
   * in the module's build directory.
   *
   * @param name a file name that ends in {@code .webp}
   */
  public static void writePicture(ChromeDriver browser, String name) {
    var webp = Map.<String, Object>of("format", "webp", "quality", 80);
    var answer = browser.executeCdpCommand("Page.captureScreenshot", webp);
    var directory =
        Boolean.getBoolean("kserf.ui.write") ? Repository.path("docs") : Path.of("target");
    try {
      Files.write(directory.resolve(name), Base64.getDecoder().decode((String) answer.get("data")));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Returns the text of all matching elements. They are read in one step, because the page may
   * change.
   */
  @SuppressWarnings("unchecked")
  public static List<String> texts(ChromeDriver browser, String selector) {
    var script =
        """
        return [...document.querySelectorAll(arguments[0])].map(
          (element) => element.textContent.replace(/\\s+/g, ' '));
        """;
    return (List<String>) Objects.requireNonNull(browser.executeScript(script, selector));
  }
}
