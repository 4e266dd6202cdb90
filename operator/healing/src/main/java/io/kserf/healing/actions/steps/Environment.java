package io.kserf.healing.actions.steps;

import io.kserf.healing.permission.Permissions;
import java.time.InstantSource;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;

/**
 * What a pass over a healing or a fence gets from its process.
 *
 * @param clock must not jump
 */
public record Environment(
    Permissions permissions, InstantSource clock, RandomGenerator random, Logger log) {}
