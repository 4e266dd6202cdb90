package io.kserf.rpc;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/**
 * The streams of a TCP or Unix socket connection to an agent. One thread may read while another
 * writes.
 */
sealed class Transport permits TlsTransport {
  final String agent;
  private final InputStream input;
  private final OutputStream output;
  private final Closeable socket;

  Transport(String agent, InputStream input, OutputStream output, Closeable socket) {
    this.agent = agent;
    this.input = input;
    this.output = output;
    this.socket = socket;
  }

  /** Prepares the connection for the first request. May block until the agent answers. */
  void handshake() {}

  InputStream input() {
    return input;
  }

  OutputStream output() {
    return output;
  }

  /** Converts the exception of a failed read or write into an exception for the caller. */
  RpcException explain(IOException failure) {
    return RpcException.closedByAgent(agent, failure);
  }

  /** Closes the socket without blocking. Pending reads and writes fail. */
  void close() {
    Connector.closeQuietly(socket);
  }
}
