#!/usr/bin/env bash
# Java Operator SDK 5.3.2: an event source with an item store of its own loses objects if it watches more than one namespace.
#
# The SDK starts one informer for each namespace, and gives the same store to all of them. After its list, an informer removes from the
# store what it has not listed, which includes the objects of the other namespaces. The cache also stops keeping namespaces apart: asked for
# one, it returns what the shared store has of another. No error is logged. It works with one namespace, with all namespaces, and without
# `withItemStore`. To trim or bound the objects of several namespaces, make one event source for each.
#
# Needs a JDK 17 or newer, Maven and a repository, micromamba, curl, and free ports 23791, 23801 and 26444 on 127.0.0.1.
# Exit status: 0 as described, 1 it behaves differently now, 2 it could not be tried.
set -euo pipefail

readonly SDK=5.3.2 KUBERNETES=1.33.4 ETCD=3.4.16
folder=$(mktemp -d)
processes=()
trap 'kill "${processes[@]}" 2>/dev/null || true; wait; rm -rf "$folder"' EXIT
cd "$folder"

cat >pom.xml <<POM
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <groupId>finding</groupId>
  <artifactId>finding</artifactId>
  <version>1</version>
  <dependencies>
    <dependency><groupId>io.javaoperatorsdk</groupId><artifactId>operator-framework-core</artifactId><version>$SDK</version></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><version>2.0.17</version></dependency>
  </dependencies>
</project>
POM

cat >Try.java <<'JAVA'
import io.fabric8.kubernetes.api.model.*;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.informers.cache.BasicItemStore;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import java.util.*;

public class Try implements Reconciler<ConfigMap> {
  static boolean withStore;
  static InformerEventSource<Secret, ConfigMap> secrets;

  @Override
  public UpdateControl<ConfigMap> reconcile(ConfigMap map, Context<ConfigMap> context) {
    return UpdateControl.noUpdate();
  }

  @Override
  public List<EventSource<?, ConfigMap>> prepareEventSources(EventSourceContext<ConfigMap> context) {
    var settings = InformerEventSourceConfiguration.from(Secret.class, ConfigMap.class).withSecondaryToPrimaryMapper(secret -> Set.of());
    if (withStore) settings.withItemStore(new BasicItemStore<>(Cache::metaNamespaceKeyFunc));
    secrets = new InformerEventSource<>(settings.build(), context);
    return List.of(secrets);
  }

  public static void main(String[] args) {
    withStore = args[0].equals("store");
    var config = new ConfigBuilder(Config.empty()).withMasterUrl("https://127.0.0.1:26444").withTrustCerts().withOauthToken("secret");
    var client = new KubernetesClientBuilder().withConfig(config.build()).build();
    for (var namespace : List.of("a", "b")) {
      client.resource(new NamespaceBuilder().withNewMetadata().withName(namespace).endMetadata().build()).serverSideApply();
      client.resource(new SecretBuilder().withNewMetadata().withNamespace(namespace).withName("one").endMetadata().build()).serverSideApply();
    }
    var operator = new Operator(settings -> settings.withKubernetesClient(client));
    operator.register(new Try(), settings -> settings.settingNamespaces("a", "b"));
    operator.start(); // Returns when all informers have listed.
    long right = List.of("a", "b").stream().filter(namespace -> List.of(namespace)
        .equals(secrets.list(namespace).map(secret -> secret.getMetadata().getNamespace()).toList())).count();
    boolean hasBoth = secrets.keys().distinct().count() == 2;
    System.out.println((hasBoth ? "has both" : "has lost a secret") + "; " + (right == 2 ? "lists each namespace right" : "lists a namespace wrong"));
    System.exit(0);
  }
}
JAVA

${MVN:-mvn} -B -ntp -q org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy-dependencies -DoutputDirectory=lib >log 2>&1 &&
  micromamba create -y -q -p "$folder/env" --override-channels -c conda-forge "kubernetes-server=$KUBERNETES" "etcd=$ETCD" >log 2>&1 || {
  tail -3 log >&2
  exit 2
}

env/bin/etcd --data-dir data --listen-client-urls http://127.0.0.1:23791 --advertise-client-urls http://127.0.0.1:23791 \
  --listen-peer-urls http://127.0.0.1:23801 >etcd.log 2>&1 &
processes+=($!)
openssl genrsa -out key.pem 2048 2>/dev/null
echo 'secret,admin,admin,system:masters' >tokens.csv
env/bin/kube-apiserver --etcd-servers http://127.0.0.1:23791 --bind-address 127.0.0.1 --secure-port 26444 --cert-dir certs \
  --token-auth-file tokens.csv --service-account-issuer https://example.org --service-account-key-file key.pem \
  --service-account-signing-key-file key.pem >apiserver.log 2>&1 &
processes+=($!)
deadline=$((SECONDS + 120))
until curl -fsk -H 'Authorization: Bearer secret' https://127.0.0.1:26444/api/v1/namespaces/default >/dev/null; do
  ((SECONDS < deadline)) || exit 2
  sleep 0.5
done

try() {
  timeout 120 "${JAVA_HOME:+$JAVA_HOME/bin/}java" -Dorg.slf4j.simpleLogger.defaultLogLevel=warn -cp 'lib/*' Try.java "$1" 2>log || {
    tail -3 log >&2
    exit 2
  }
}
plain=$(try plain)
store=$(try store)

echo "Java Operator SDK $SDK, an event source for namespaces a and b, with one secret in each:"
echo "without an item store: $plain"
echo "with an item store:    $store"
[[ $plain == "has both; lists each namespace right" && $store == "has lost a secret; lists a namespace wrong" ]] || {
  echo "This has changed." >&2
  exit 1
}
