#!/usr/bin/env bash
# Java Operator SDK 5.3.2: an object that is deleted and created again with the same name may not be reconciled.
#
# With `triggerReconcilerOnAllEvents`, the reconciler is also called for a deletion. If the new object arrives during that call, the SDK
# notes its event, and then discards everything that it knows about the name, including the event. Nothing is logged. `kubectl replace
# --force` is fast enough for this. `Metrics.cleanupDone` is called afterwards, and can raise the event again.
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
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.*;
import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.api.reconciler.*;
import java.util.concurrent.*;

public class Try implements Reconciler<ConfigMap> {
  static final KubernetesClient client = new KubernetesClientBuilder().withConfig(new ConfigBuilder(Config.empty())
      .withMasterUrl("https://127.0.0.1:26444").withTrustCerts().withOauthToken("secret").build()).build();
  static final ConcurrentMap<String, CompletableFuture<String>> calls = new ConcurrentHashMap<>();

  @Override
  public UpdateControl<ConfigMap> reconcile(ConfigMap map, Context<ConfigMap> context) {
    if (context.isPrimaryResourceDeleted()) {
      // Events come in order: once the later object is reconciled, the SDK has the event of the second one.
      create("map", "second");
      create("later", "later");
      call("later").join();
    } else {
      call(map.getData().get("id")).complete("reconciled");
    }
    return UpdateControl.noUpdate();
  }

  static CompletableFuture<String> call(String id) {
    return calls.computeIfAbsent(id, key -> new CompletableFuture<>());
  }

  static ConfigMap create(String name, String id) {
    var map = new ConfigMapBuilder().withNewMetadata().withNamespace("default").withName(name).endMetadata().addToData("id", id);
    return client.resource(map.build()).create();
  }

  public static void main(String[] arguments) {
    var operator = new Operator(settings -> settings.withKubernetesClient(client));
    operator.register(new Try(), settings -> settings.settingNamespace("default").withTriggerReconcilerOnAllEvents(true));
    operator.start();
    var first = create("map", "first");
    call("first").join();
    client.resource(first).delete();
    call("later").join();
    System.out.println(call("second").completeOnTimeout("not reconciled within 10 s", 10, TimeUnit.SECONDS).join());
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

seen=$(timeout 120 "${JAVA_HOME:+$JAVA_HOME/bin/}java" -cp 'lib/*' Try.java 2>log) || {
  tail -3 log >&2
  exit 2
}

echo "Java Operator SDK $SDK, an object that is created while the deletion of its namesake is reconciled: $seen"
[[ $seen == "not reconciled within 10 s" ]] || {
  echo "This has changed." >&2
  exit 1
}
