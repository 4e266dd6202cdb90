package io.kserf.serf.runtime;

import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Settings of Serf in addition to those of membership, with Serf's names and defaults. Immutable:
 * each {@code with} method returns a changed copy. The caller must check ranges.
 */
public final class SerfEngineConfig implements Cloneable {
  // Changed only by `with`, on a copy that is not shared yet.
  private Map<String, String> tags;
  private Duration broadcastTimeout = Duration.ofSeconds(5);
  private Duration leavePropagateDelay = Duration.ofSeconds(1);
  private Duration reconnectInterval = Duration.ofSeconds(30);
  private Duration reconnectTimeout = Duration.ofHours(24);
  private Duration tombstoneTimeout = Duration.ofHours(24);
  private boolean coalesce;
  private int userEventSizeLimit = 512;
  private int querySizeLimit = 1024;
  private int queryResponseSizeLimit = 1024;
  private boolean nameConflictResolution = true;
  private boolean coordinates = true;
  private boolean rejoinForever = true;

  private SerfEngineConfig(Map<String, String> tags) {
    this.tags = tags;
  }

  /** The defaults of Serf's library: events are not coalesced. */
  public static SerfEngineConfig library(Map<String, String> tags) {
    return new SerfEngineConfig(tags);
  }

  /** The defaults of Serf's agent: events are coalesced. */
  public static SerfEngineConfig agent(Map<String, String> tags) {
    return library(tags).withCoalesce(true);
  }

  private SerfEngineConfig with(Consumer<SerfEngineConfig> change) {
    SerfEngineConfig copy;
    try {
      copy = (SerfEngineConfig) clone();
    } catch (CloneNotSupportedException impossible) {
      throw new AssertionError(impossible);
    }
    change.accept(copy);
    return copy;
  }

  /** The tags that this member starts with. */
  public SerfEngineConfig withTags(Map<String, String> tags) {
    return with(c -> c.tags = tags);
  }

  /** How long a leave, a force-leave or a change of tags may take to spread. */
  public SerfEngineConfig withBroadcastTimeout(Duration timeout) {
    return with(c -> c.broadcastTimeout = timeout);
  }

  /** How long a member that leaves continues to answer; may be zero. */
  public SerfEngineConfig withLeavePropagateDelay(Duration delay) {
    return with(c -> c.leavePropagateDelay = delay);
  }

  /** How often a failed member is tried again. */
  public SerfEngineConfig withReconnectInterval(Duration interval) {
    return with(c -> c.reconnectInterval = interval);
  }

  /** After how long a member that failed is forgotten. */
  public SerfEngineConfig withReconnectTimeout(Duration timeout) {
    return with(c -> c.reconnectTimeout = timeout);
  }

  /** After how long a member that left is forgotten. */
  public SerfEngineConfig withTombstoneTimeout(Duration timeout) {
    return with(c -> c.tombstoneTimeout = timeout);
  }

  /**
   * Whether member events, and user events that allow it, are collected and delivered together:
   * after 1 s without such events, but at the latest after 3 s.
   */
  public SerfEngineConfig withCoalesce(boolean on) {
    return with(c -> c.coalesce = on);
  }

  /**
   * The most bytes of a user event that this member sends, name and payload. Whatever the limit, an
   * event must fit into one packet.
   */
  public SerfEngineConfig withUserEventSizeLimit(int bytes) {
    return with(c -> c.userEventSizeLimit = bytes);
  }

  /**
   * The most bytes of a query that this member sends, with its envelope. Whatever the limit, a
   * query must fit into one packet.
   */
  public SerfEngineConfig withQuerySizeLimit(int bytes) {
    return with(c -> c.querySizeLimit = bytes);
  }

  /** The most bytes of a response that this member sends, with its envelope. */
  public SerfEngineConfig withQueryResponseSizeLimit(int bytes) {
    return with(c -> c.queryResponseSizeLimit = bytes);
  }

  /** Whether the cluster votes when two members claim one name. */
  public SerfEngineConfig withNameConflictResolution(boolean on) {
    return with(c -> c.nameConflictResolution = on);
  }

  /**
   * Whether to keep network coordinates. They take most of the memory that a member needs for the
   * others.
   */
  public SerfEngineConfig withCoordinates(boolean on) {
    return with(c -> c.coordinates = on);
  }

  /**
   * Whether seeds, and members that were reaped as failed, are looked for. Serf has no such
   * setting.
   */
  public SerfEngineConfig withRejoinForever(boolean on) {
    return with(c -> c.rejoinForever = on);
  }

  public Map<String, String> tags() {
    return tags;
  }

  public Duration broadcastTimeout() {
    return broadcastTimeout;
  }

  public Duration leavePropagateDelay() {
    return leavePropagateDelay;
  }

  public Duration reconnectInterval() {
    return reconnectInterval;
  }

  public Duration reconnectTimeout() {
    return reconnectTimeout;
  }

  public Duration tombstoneTimeout() {
    return tombstoneTimeout;
  }

  public boolean coalesce() {
    return coalesce;
  }

  public int userEventSizeLimit() {
    return userEventSizeLimit;
  }

  public int querySizeLimit() {
    return querySizeLimit;
  }

  public int queryResponseSizeLimit() {
    return queryResponseSizeLimit;
  }

  public boolean nameConflictResolution() {
    return nameConflictResolution;
  }

  public boolean coordinates() {
    return coordinates;
  }

  public boolean rejoinForever() {
    return rejoinForever;
  }
}
