package io.kserf.serf;

/** The number of messages that are waiting to be gossiped in each queue. */
public record QueueDepths(int membership, int intents, int events, int queries) {}
