package io.kserf.daemon.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.kserf.rpc.protocol.RpcCall;
import io.kserf.rpc.protocol.RpcEncoder;
import io.kserf.rpc.protocol.RpcRequest;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import org.msgpack.core.MessagePack;
import org.msgpack.core.MessageUnpacker;
import org.msgpack.value.Value;
import org.msgpack.value.ValueFactory;

/** A client that sends arbitrary requests or bytes, and reads one msgpack value at a time. */
final class RawClient implements AutoCloseable {
  private final Closeable socket;
  private final OutputStream out;
  private final MessageUnpacker in;

  private RawClient(Closeable socket, InputStream in, OutputStream out) {
    this.socket = socket;
    this.out = out;
    this.in = MessagePack.newDefaultUnpacker(in);
  }

  static RawClient of(Socket socket) throws IOException {
    return new RawClient(socket, socket.getInputStream(), socket.getOutputStream());
  }

  static RawClient unix(Path path) throws IOException {
    var socket = SocketChannel.open(UnixDomainSocketAddress.of(path));
    return new RawClient(socket, Channels.newInputStream(socket), Channels.newOutputStream(socket));
  }

  RawClient handshake() throws IOException {
    send(1, new RpcRequest.Handshake(1));
    assertThat(error(1)).isEmpty();
    return this;
  }

  void send(long seq, RpcRequest request) throws IOException {
    send(RpcEncoder.request(new RpcCall(seq, request)));
  }

  void send(byte[] bytes) throws IOException {
    out.write(bytes);
  }

  /** Reads the next header, which must belong to this request, and returns its error text. */
  String error(long seq) throws IOException {
    Value header = read();
    assertThat(field(header, "Seq").asIntegerValue().asLong()).isEqualTo(seq);
    return field(header, "Error").asStringValue().asString();
  }

  /** Reads the next header or body. */
  Value read() throws IOException {
    return in.unpackValue();
  }

  static Value field(Value struct, String name) {
    return struct
        .asMapValue()
        .map()
        .getOrDefault(ValueFactory.newString(name), ValueFactory.newNil());
  }

  /** Whether the agent has closed the connection; waits until it does or sends more. */
  boolean isClosed() throws IOException {
    return !in.hasNext();
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
