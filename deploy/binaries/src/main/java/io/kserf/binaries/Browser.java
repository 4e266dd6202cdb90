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

/** Chromium without a window, for tests of web pages. */
public final class Browser {
  private Browser() {}

  /** Skips the calling test as {@link FetchedBinary#orSkip} if there is none. */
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
   * Writes a picture of the window into docs if the system property {@code kserf.ui.write} is set,
   * else into the module's build folder.
   *
   * @param name of a file, {@code .webp}
   */
  public static void writePicture(ChromeDriver browser, String name) {
    var webp = Map.<String, Object>of("format", "webp", "quality", 80);
    var answer = browser.executeCdpCommand("Page.captureScreenshot", webp);
    var folder = Boolean.getBoolean("kserf.ui.write") ? Repository.path("docs") : Path.of("target");
    try {
      Files.write(folder.resolve(name), Base64.getDecoder().decode((String) answer.get("data")));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The texts of all elements that match, read in one step, as the page may change. */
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
