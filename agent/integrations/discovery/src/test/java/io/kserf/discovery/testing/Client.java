package io.kserf.discovery.testing;

import java.util.concurrent.Callable;
import java.util.function.IntSupplier;

/**
 * A client of a service.
 *
 * @param name for the report
 * @param call one request; throws if it fails
 * @param servers how many servers the client knows
 */
public record Client(String name, Callable<?> call, IntSupplier servers) {}
