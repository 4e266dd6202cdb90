package io.kserf.discovery.testing;

import java.util.concurrent.Callable;
import java.util.function.IntSupplier;

/**
 * A client of a service.
 *
 * @param name the name in the report
 * @param call sends one request, and throws an exception if it fails
 * @param servers returns the number of servers that the client knows
 */
public record Client(String name, Callable<?> call, IntSupplier servers) {}
