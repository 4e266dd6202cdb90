#!/usr/bin/env bash
# fabric8's Kubernetes client 7.5.2 writes the selectors of a list request into the ListOptions that the caller passed.
#
# A program that keeps one ListOptions, for example to list from the API server's cache with resourceVersion=0, sends the selectors of earlier
# requests with later ones, also for other kinds. Here the pods of a node are listed with the label of an earlier request for EndpointSlices.
# An API server would answer that with an empty list, and no error.
#
# Needs a JDK 17 or newer, Maven and a repository. Exit status: 0 as described, 1 it behaves differently now, 2 it could not be tried.
set -euo pipefail

readonly CLIENT=7.5.2
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"

cat >pom.xml <<POM
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>finding</groupId>
  <artifactId>finding</artifactId>
  <version>1</version>
  <dependencies>
    <dependency><groupId>io.fabric8</groupId><artifactId>kubernetes-client</artifactId><version>$CLIENT</version></dependency>
  </dependencies>
</project>
POM

cat >Try.java <<'JAVA'
import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.net.InetSocketAddress;

class Try {
  public static void main(String[] ignored) throws Exception {
    var server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.createContext("/", exchange -> {
      System.out.println(exchange.getRequestURI().getPath() + " " + exchange.getRequestURI().getQuery());
      byte[] emptyList = "{\"items\": []}".getBytes();
      exchange.sendResponseHeaders(200, emptyList.length);
      exchange.getResponseBody().write(emptyList);
      exchange.close();
    });
    server.start();
    var config = Config.empty();
    config.setMasterUrl("http://127.0.0.1:" + server.getAddress().getPort() + "/");
    var client = new KubernetesClientBuilder().withConfig(config).build();

    var fromCache = new ListOptionsBuilder().withResourceVersion("0").build();
    client.discovery().v1().endpointSlices().inAnyNamespace().withLabel("service", "web").list(fromCache);
    client.pods().inAnyNamespace().withField("spec.nodeName", "node-1").list(fromCache);
    System.exit(0);
  }
}
JAVA

mvn -q -B dependency:copy-dependencies -DoutputDirectory=lib || exit 2
java -cp 'lib/*' Try.java >seen 2>errors || { cat errors >&2 && exit 2; }

echo "kubernetes-client $CLIENT"
cat seen
diff seen - <<'EXPECTED' || exit 1
/apis/discovery.k8s.io/v1/endpointslices labelSelector=service=web&resourceVersion=0
/api/v1/pods fieldSelector=spec.nodeName=node-1&labelSelector=service=web&resourceVersion=0
EXPECTED
