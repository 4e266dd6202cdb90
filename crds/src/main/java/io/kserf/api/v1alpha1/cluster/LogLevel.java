package io.kserf.api.v1alpha1.cluster;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The log levels of the agents. */
public enum LogLevel {
  @JsonProperty("Trace")
  TRACE,
  @JsonProperty("Debug")
  DEBUG,
  @JsonProperty("Info")
  INFO,
  @JsonProperty("Warning")
  WARNING,
  @JsonProperty("Error")
  ERROR
}
