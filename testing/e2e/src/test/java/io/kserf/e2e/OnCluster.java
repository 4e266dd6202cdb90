package io.kserf.e2e;

import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.Store;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/**
 * Installs Kserf before the first test, and passes the same {@link Fleet} to all tests. They run in
 * the order in which a user would try things, and each test must leave every agent alive.
 */
final class OnCluster implements BeforeAllCallback, ParameterResolver {
  @Override
  public void beforeAll(ExtensionContext context) {
    // Install here rather than during parameter resolution, where a skip would count as a failure.
    store(context).computeIfAbsent(Fleet.class, _ -> Fleet.install(), Fleet.class);
  }

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return parameter.getParameter().getType() == Fleet.class;
  }

  @Override
  public Fleet resolveParameter(ParameterContext parameter, ExtensionContext context) {
    return store(context).get(Fleet.class, Fleet.class);
  }

  /** JUnit closes the store's content after the last test. */
  private static Store store(ExtensionContext context) {
    return context.getRoot().getStore(Namespace.create(OnCluster.class));
  }
}
