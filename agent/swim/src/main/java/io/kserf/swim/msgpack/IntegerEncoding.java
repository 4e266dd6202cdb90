package io.kserf.swim.msgpack;

/**
 * How non-negative values of signed fields are written. Every Serf version reads both encodings,
 * but its msgpack library determines which encoding it writes.
 */
public enum IntegerEncoding {
  /** Uses unsigned types, as Kserf and Serf up to 0.10.1 do. */
  UNSIGNED,
  /** Uses signed types for values above 127, as Serf 0.10.2 and later do. */
  SIGNED
}
