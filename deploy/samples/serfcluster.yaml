# A cluster of every Linux node, with keys that the operator generates, stores, and rotates every 30 days while the agents run.
# docs/guides/rotate-keys.md explains how to rotate the key on demand.
apiVersion: kserf.io/v1alpha1
kind: SerfCluster
metadata:
  name: fleet
  namespace: kserf-system
spec:
  tags: {role: node}
  nodeLabelsAsTags: [topology.kubernetes.io/zone]
  encryption: {rotation: {interval: 720h}}
