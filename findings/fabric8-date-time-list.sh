#!/usr/bin/env bash
# Kubernetes 1.33 stores times in custom resources that fabric8's client 7.5.2 cannot read, and one such object fails the whole list.
#
# fabric8's CRD generator gives an Instant the format date-time. The API server checks that format, and stores the text unchanged.
# RFC 3339 allows any number of fractional digits and offsets up to 23:59, but java.time allows nine digits and 18 hours. So give
# such fields a pattern as well.
#
# Needs micromamba, a JDK 17 or newer, Maven, and free ports 23790, 23800 and 26443 on 127.0.0.1. Exit status: 0 as described,
# 1 it behaves differently now, 2 it could not be tried.
set -euo pipefail

readonly KUBERNETES=1.33.4 ETCD=3.4.16 CLIENT=7.5.2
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
    <dependency><groupId>io.fabric8</groupId><artifactId>kubernetes-client</artifactId><version>$CLIENT</version></dependency>
  </dependencies>
</project>
POM
cat >Try.java <<'JAVA'
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.*;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;
import java.time.Instant;

public class Try {
  public record Spec(Instant time) {}

  @Group("example.org")
  @Version("v1")
  public static class Alarm extends CustomResource<Spec, Void> {}

  public static void main(String[] times) {
    var config = new ConfigBuilder(Config.empty())
        .withMasterUrl("https://127.0.0.1:26443").withOauthToken("secret").withTrustCerts(true).build();
    try (var client = new KubernetesClientBuilder().withConfig(config).build()) {
      var untyped = client.genericKubernetesResources("example.org/v1", "Alarm");
      for (var time : times) {
        var alarm = client.getKubernetesSerialization().unmarshal(
            "{\"apiVersion\": \"example.org/v1\", \"kind\": \"Alarm\", \"metadata\": {\"name\": \"a\"}, \"spec\": {\"time\": \"" + time + "\"}}",
            GenericKubernetesResource.class);
        System.out.print(untyped.resource(alarm).serverSideApply().<String>get("spec", "time") + " is stored, ");
        try {
          System.out.println("and listed as " + client.resources(Alarm.class).list().getItems().get(0).getSpec().time());
        } catch (KubernetesClientException e) {
          System.out.println("and the list fails");
        }
      }
    }
  }
}
JAVA
mvn -q -B dependency:copy-dependencies -DoutputDirectory=lib || exit 2
micromamba create -y -q -p "$folder/env" --override-channels -c conda-forge \
  "kubernetes-server=$KUBERNETES" "kubernetes-client=$KUBERNETES" "etcd=$ETCD" >install.log 2>&1 || exit 2
PATH=$folder/env/bin:$PATH

etcd --data-dir data --listen-client-urls http://127.0.0.1:23790 --advertise-client-urls http://127.0.0.1:23790 \
  --listen-peer-urls http://127.0.0.1:23800 >etcd.log 2>&1 &
processes+=($!)
openssl genrsa -out key.pem 2048 2>/dev/null
echo 'secret,admin,admin,system:masters' >tokens.csv
kube-apiserver --etcd-servers http://127.0.0.1:23790 --bind-address 127.0.0.1 --secure-port 26443 --cert-dir certs --token-auth-file tokens.csv \
  --service-account-issuer https://example.org --service-account-key-file key.pem --service-account-signing-key-file key.pem >apiserver.log 2>&1 &
processes+=($!)

kubectl() { KUBECONFIG=/dev/null command kubectl --server https://127.0.0.1:26443 --token secret --insecure-skip-tls-verify "$@"; }
cat >crd.yaml <<'YAML'
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: alarms.example.org}
spec:
  group: example.org
  scope: Cluster
  names: {kind: Alarm, plural: alarms}
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {time: {type: string, format: date-time}}}}}
YAML
deadline=$((SECONDS + 120))
until { kubectl apply -f crd.yaml && kubectl get alarms; } >/dev/null 2>&1; do
  ((SECONDS < deadline)) || exit 2
  sleep 0.5
done

java -cp 'lib/*' Try.java 2026-01-01T12:00:00.123456789Z 2026-01-01T12:00:00.1234567890Z 2026-01-01T12:00:00+19:00 >seen 2>client.log || exit 2
echo "Kubernetes $KUBERNETES, kubernetes-client $CLIENT"
cat seen
diff seen - <<'EXPECTED' || exit 1
2026-01-01T12:00:00.123456789Z is stored, and listed as 2026-01-01T12:00:00.123456789Z
2026-01-01T12:00:00.1234567890Z is stored, and the list fails
2026-01-01T12:00:00+19:00 is stored, and the list fails
EXPECTED
