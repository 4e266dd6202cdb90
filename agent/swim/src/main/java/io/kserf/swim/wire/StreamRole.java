package io.kserf.swim.wire;

/**
 * The side of a connection that writes a message. Only the client sends the label header, but both
 * sides authenticate the label when they encrypt.
 */
public enum StreamRole {
  CLIENT,
  SERVER
}
