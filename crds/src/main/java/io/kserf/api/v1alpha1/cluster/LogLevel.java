package io.kserf.api.v1alpha1.cluster;

/** The agents' log levels, with Serf's names. */
public enum LogLevel {
  TRACE,
  DEBUG,
  INFO,
  WARN,
  ERR
}
