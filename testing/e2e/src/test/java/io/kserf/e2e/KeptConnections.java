package io.kserf.e2e;

import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import io.grpc.CallOptions;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.InsecureServerCredentials;
import io.grpc.MethodDescriptor;
import io.grpc.ServerServiceDefinition;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.ServerCalls;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/**
 * The programs of {@link ConnectionsIT}: real clients with default settings, and a gRPC server.
 * Each client prints {@code NAME ok MILLIS} or {@code NAME error MILLIS} when a call has ended.
 */
final class KeptConnections {
  static final List<String> CLIENTS = List.of("HttpClient", "gRPC", "HikariCP", "HikariCP-waiting");

  private static final MethodDescriptor.Marshaller<Boolean> EMPTY =
      new MethodDescriptor.Marshaller<>() {
        @Override
        public InputStream stream(Boolean value) {
          return InputStream.nullInputStream();
        }

        @Override
        public Boolean parse(InputStream stream) {
          return true;
        }
      };

  private static final MethodDescriptor<Boolean, Boolean> PING =
      MethodDescriptor.newBuilder(EMPTY, EMPTY)
          .setType(MethodDescriptor.MethodType.UNARY)
          .setFullMethodName("test/ping")
          .build();

  private KeptConnections() {}

  static List<String> command(String... arguments) {
    var java = ProcessHandle.current().info().command().orElseThrow();
    var program =
        Stream.of(
            java,
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-cp",
            System.getProperty("java.class.path"),
            KeptConnections.class.getName());
    return Stream.concat(program, Stream.of(arguments)).toList();
  }

  /**
   * Without arguments this is the server. A client takes the Service's host, and a number of idle
   * connections to open.
   */
  public static void main(String[] args) throws Exception {
    if (args.length == 0) {
      var service =
          ServerServiceDefinition.builder("test")
              .addMethod(
                  PING,
                  ServerCalls.asyncUnaryCall(
                      (request, response) -> {
                        response.onNext(request);
                        response.onCompleted();
                      }))
              .build();
      Grpc.newServerBuilderForPort(50051, InsecureServerCredentials.create())
          .addService(service)
          .build()
          .start()
          .awaitTermination();
    } else {
      startClients(args[0]);
      watchIdleConnections(args[0], Integer.parseInt(args[1]));
    }
  }

  private static void startClients(String host) {
    var http = HttpClient.newHttpClient();
    var get = HttpRequest.newBuilder(URI.create("http://" + host + ":8080")).build();
    repeat("HttpClient", () -> http.send(get, HttpResponse.BodyHandlers.ofString()));
    var channel =
        Grpc.newChannelBuilder(host + ":50051", InsecureChannelCredentials.create()).build();
    repeat("gRPC", () -> ClientCalls.blockingUnaryCall(channel, PING, CallOptions.DEFAULT, true));
    var pool = new HikariDataSource();
    pool.setJdbcUrl("jdbc:postgresql://" + host + "/postgres");
    pool.setUsername("postgres");
    repeat("HikariCP", () -> query(pool, "select 1"));
    var hasWaited = new AtomicBoolean();
    repeat(
        "HikariCP-waiting",
        () -> query(pool, hasWaited.getAndSet(true) ? "select 1" : "select pg_sleep(3600)"));
    await()
        .forever()
        .ignoreExceptions()
        .until(() -> pool.getHikariPoolMXBean().getTotalConnections() == pool.getMaximumPoolSize());
  }

  private static boolean query(HikariDataSource pool, String sql) throws SQLException {
    try (var connection = pool.getConnection();
        var statement = connection.createStatement()) {
      return statement.execute(sql);
    }
  }

  private static void repeat(String name, Callable<?> call) {
    Runnable once =
        () -> {
          try {
            call.call();
            print(name, "ok");
          } catch (Exception e) {
            print(name, "error");
          }
        };
    Executors.newSingleThreadScheduledExecutor()
        .scheduleWithFixedDelay(once, 0, 100, TimeUnit.MILLISECONDS);
  }

  /**
   * Prints {@code idle ok} when all are open, and {@code idle error} for the first and the last
   * that ends.
   */
  private static void watchIdleConnections(String host, int count) throws IOException {
    var selector = Selector.open();
    for (int i = 0; i < count; i++) {
      SocketChannel.open(new InetSocketAddress(host, 8080))
          .configureBlocking(false)
          .register(selector, SelectionKey.OP_READ);
    }
    print("idle", "ok");
    for (int ended = 0; ended < count; ) {
      boolean isFirst = ended == 0;
      ended += selector.select(SelectionKey::cancel);
      if (isFirst) {
        print("idle", "error");
      }
    }
    print("idle-last", "error");
  }

  private static void print(String name, String result) {
    System.out.println(name + " " + result + " " + System.currentTimeMillis());
  }
}
