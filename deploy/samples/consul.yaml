# Machines that Consul watches, as the endpoints of Service db in Kubernetes while they are alive. No agent, token or catalogue of Consul is needed, but
# the operator has to reach port 8301/tcp of Consul's agents. First store their gossip key, which is in each agent's data directory; if gossip is not
# encrypted, leave out secretRef:
#   kubectl --namespace kserf-system create secret generic consul-gossip --from-file=keyring.json=/opt/consul/serf/local.keyring
apiVersion: kserf.io/v1alpha1
kind: SerfCluster
metadata:
  name: consul
  namespace: kserf-system
spec:
  spectate:
    seeds: ["consul.example.com:8301"]
    secretRef: {name: consul-gossip}
---
apiVersion: kserf.io/v1alpha1
kind: SerfService
metadata:
  name: db
  namespace: kserf-system
spec:
  clusterRef: {name: consul}
  memberSelector: {names: [db1, db2]}
  ports:
    - {name: postgres, port: 5432}
