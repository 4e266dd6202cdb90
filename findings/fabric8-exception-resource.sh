#!/usr/bin/env bash
# In fabric8's Kubernetes client 7.5.2, a KubernetesClientException names the wrong resource, or none, for many ordinary requests.
#
# The client derives the group, version, plural and name from the number of segments in the URL. For a Node, the plural is the Node's name. For
# the status of a pod, the name is "status". For the status of a Deployment, everything is null. Code that uses these getters to recognize
# a 404 for its own object works only for namespaced objects without a subresource.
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
import io.fabric8.kubernetes.api.model.*;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.InetSocketAddress;

class Try {
  public static void main(String[] ignored) throws Exception {
    var server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.createContext("/", exchange -> {
      exchange.sendResponseHeaders(404, -1);
      exchange.close();
    });
    server.start();
    var config = Config.empty();
    config.setMasterUrl("http://127.0.0.1:" + server.getAddress().getPort() + "/");
    var client = new KubernetesClientBuilder().withConfig(config).build();

    var web = new ObjectMetaBuilder().withNamespace("shop").withName("web").withResourceVersion("1").build();
    var pod = client.resource(new PodBuilder().withMetadata(web).build());
    var node = new NodeBuilder().withNewMetadata().withName("node-1").withResourceVersion("1").endMetadata().build();
    show("pod", pod::update);
    show("node", client.resource(node)::update);
    show("pod status", pod::updateStatus);
    show("deployment status", client.resource(new DeploymentBuilder().withMetadata(web).build())::updateStatus);
    System.exit(0);
  }

  static void show(String what, Runnable request) {
    try {
      request.run();
    } catch (KubernetesClientException e) {
      System.out.printf("%s: version=%s plural=%s name=%s%n", what, e.getVersion(), e.getResourcePlural(), e.getName());
    }
  }
}
JAVA

mvn -q -B dependency:copy-dependencies -DoutputDirectory=lib || exit 2
java -cp 'lib/*' Try.java >seen 2>errors || { cat errors >&2 && exit 2; }

echo "kubernetes-client $CLIENT"
cat seen
diff seen - <<'EXPECTED' || exit 1
pod: version=v1 plural=pods name=web
node: version=nodes plural=node-1 name=null
pod status: version=namespaces plural=web name=status
deployment status: version=null plural=null name=null
EXPECTED
