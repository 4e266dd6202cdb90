#!/usr/bin/env bash
# OpenJDK 25 with two CPUs: the result of HttpClient.sendAsync waits for an unrelated CompletableFuture.runAsync task, although the client
# has its own executor. The result is handed over through the common pool, which has one worker. OpenJDK 21 starts a new thread for each
# task on such a machine, so the delay appears with an upgrade, and only in small containers. HttpClient.send is not affected.
#
# Output: "send: prompt, sendAsync: prompt" with 21, and "send: prompt, sendAsync: after the task" with 25.
#
# Needs micromamba. Exit status: 0 as described, 1 it behaves differently now, 2 it could not be tried.
set -euo pipefail

folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"

cat >Requests.java <<'JAVA'
import com.sun.net.httpserver.HttpServer;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.concurrent.CompletableFuture;

class Requests {
  public static void main(String[] arguments) throws Exception {
    var server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.start();
    var client = HttpClient.newBuilder().executor(Thread::startVirtualThread).build();
    var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.getAddress().getPort())).build();

    var task = CompletableFuture.runAsync(Requests::work);
    client.send(request, BodyHandlers.discarding());
    System.out.print("send: " + (task.isDone() ? "after the task" : "prompt"));
    client.sendAsync(request, BodyHandlers.discarding()).get();
    System.out.println(", sendAsync: " + (task.isDone() ? "after the task" : "prompt"));
    System.exit(0);
  }

  static void work() {
    try {
      Thread.sleep(5000);
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }
}
JAVA

# expect VERSION OUTPUT
expect() {
  local output
  micromamba create -y -q -p "$folder/$1" --override-channels -c conda-forge "openjdk=$1" >/dev/null || exit 2
  output=$("$(find -L "$folder/$1" -path '*/bin/java' -print -quit)" -XX:ActiveProcessorCount=2 Requests.java)
  echo "OpenJDK $1: $output"
  [[ $output == "$2" ]]
}

expect 21.0.6 "send: prompt, sendAsync: prompt"
expect 25.0.1 "send: prompt, sendAsync: after the task"
