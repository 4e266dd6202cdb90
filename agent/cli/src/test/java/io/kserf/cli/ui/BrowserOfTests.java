package io.kserf.cli.ui;

import io.kserf.binaries.Browser;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.openqa.selenium.chrome.ChromeDriver;

/** Injects a browser into a test's constructor. All tests of a class share the browser. */
public final class BrowserOfTests implements ParameterResolver {
  private record Session(ChromeDriver browser) implements AutoCloseable {
    @Override
    public void close() {
      browser.quit();
    }
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return parameter.getParameter().getType() == ChromeDriver.class;
  }

  @Override
  public ChromeDriver resolveParameter(ParameterContext parameter, ExtensionContext context) {
    var store =
        context.getStore(
            ExtensionContext.Namespace.create(
                BrowserOfTests.class, context.getRequiredTestClass()));
    ChromeDriver browser =
        store
            .computeIfAbsent(Session.class, _ -> new Session(Browser.openOrSkip()), Session.class)
            .browser();
    browser.get("about:blank"); // Stops the scripts of the previous test's page.
    browser.manage().logs().get("browser");
    return browser;
  }
}
