package io.kserf.swim.msgpack;

/**
 * How a non-negative value of a signed field is written. Every version of Serf reads both; which
 * one it writes depends on its msgpack library.
 */
public enum IntegerEncoding {
  /** Like an unsigned value: Serf up to 0.10.1, and Kserf. */
  UNSIGNED,
  /** With a signed type if it is above 127: Serf from 0.10.2. */
  SIGNED
}
