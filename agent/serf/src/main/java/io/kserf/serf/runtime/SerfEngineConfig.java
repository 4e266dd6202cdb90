package io.kserf.serf.runtime;

import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The settings that Serf adds to those of the SWIM layer, with Serf's names and defaults. The class
 * is immutable: each {@code with} method returns a modified copy. The caller validates ranges.
 */
public final class SerfEngineConfig implements Cloneable {
  // These fields are assigned only on a new copy, before it is shared.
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

  /** Returns the defaults of Serf's library, which does not coalesce events. */
  public static SerfEngineConfig library(Map<String, String> tags) {
    return new SerfEngineConfig(tags);
  }

  /** Returns the defaults of Serf's agent, which coalesces events. */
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

  /** Sets the tags that this member starts with. */
  public SerfEngineConfig withTags(Map<String, String> tags) {
    return with(c -> c.tags = tags);
  }

  /** Sets how long a leave, a force-leave or a tag change may take to spread. */
  public SerfEngineConfig withBroadcastTimeout(Duration timeout) {
    return with(c -> c.broadcastTimeout = timeout);
  }

  /** Sets how long a member keeps responding after it has left. Zero is allowed. */
  public SerfEngineConfig withLeavePropagateDelay(Duration delay) {
    return with(c -> c.leavePropagateDelay = delay);
  }

  /** Sets the interval between attempts to reconnect to failed members. */
  public SerfEngineConfig withReconnectInterval(Duration interval) {
    return with(c -> c.reconnectInterval = interval);
  }

  /** Sets how long a failed member is kept before it is reaped. */
  public SerfEngineConfig withReconnectTimeout(Duration timeout) {
    return with(c -> c.reconnectTimeout = timeout);
  }

  /** Sets how long a member that left is kept before it is reaped. */
  public SerfEngineConfig withTombstoneTimeout(Duration timeout) {
    return with(c -> c.tombstoneTimeout = timeout);
  }

  /**
   * Sets whether member events, and user events that allow it, are coalesced. They are delivered
   * after a quiet period of 1 s, or after 3 s at the latest.
   */
  public SerfEngineConfig withCoalesce(boolean on) {
    return with(c -> c.coalesce = on);
  }

  /**
   * Sets the maximum size of the name and payload of a user event that this member sends. An event
   * must also fit into one packet.
   */
  public SerfEngineConfig withUserEventSizeLimit(int bytes) {
    return with(c -> c.userEventSizeLimit = bytes);
  }

  /**
   * Sets the maximum size of a query that this member sends, including its envelope. A query must
   * also fit into one packet.
   */
  public SerfEngineConfig withQuerySizeLimit(int bytes) {
    return with(c -> c.querySizeLimit = bytes);
  }

  /** Sets the maximum size of a response that this member sends, including its envelope. */
  public SerfEngineConfig withQueryResponseSizeLimit(int bytes) {
    return with(c -> c.queryResponseSizeLimit = bytes);
  }

  /** Sets whether the cluster votes when two members claim the same name. */
  public SerfEngineConfig withNameConflictResolution(boolean on) {
    return with(c -> c.nameConflictResolution = on);
  }

  /**
   * Sets whether network coordinates are maintained. They account for most of the memory per
   * member.
   */
  public SerfEngineConfig withCoordinates(boolean on) {
    return with(c -> c.coordinates = on);
  }

  /**
   * Sets whether this member keeps searching for seeds and for members that were reaped as failed.
   * Serf has no such setting.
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
