# How Operator Lifecycle Manager presents Kserf. The build adds the rest: see OlmBundle.
apiVersion: operators.coreos.com/v1alpha1
kind: ClusterServiceVersion
metadata:
  annotations:
    capabilities: Seamless Upgrades
    categories: Networking, Monitoring
    description: Serf's gossip membership and failure detection for the nodes of a cluster
    repository: https://github.com/kserf/kserf
    operatorframework.io/suggested-namespace: kserf-system
    operators.operatorframework.io/internal-objects: '["serfmemberslices.kserf.io"]'
spec:
  displayName: Kserf
  description: |
    Kserf is Serf for Kubernetes. An agent on every node gossips membership, failures and events, with the protocol of HashiCorp's Serf. The operator
    publishes the members as Kubernetes resources. Machines outside Kubernetes can join the same cluster with HashiCorp's `serf`.

    A **SerfCluster** starts the agents. Its namespace must allow pods on the host's network:

        kubectl label namespace kserf-system pod-security.kubernetes.io/enforce=privileged

    Other resources send events and queries to the members, make members the endpoints of a Service, and heal nodes whose member has failed.
  keywords: [serf, gossip, membership, failure-detection]
  maturity: alpha
  minKubeVersion: 1.31.0
  provider:
    name: Kserf
    url: https://github.com/kserf/kserf
  links:
    - name: Documentation
      url: https://github.com/kserf/kserf/tree/main/docs
    - name: Custom resources
      url: https://github.com/kserf/kserf/blob/main/docs/reference/custom-resources.md
  installModes:
    - {type: OwnNamespace, supported: true}
    - {type: SingleNamespace, supported: true}
    - {type: MultiNamespace, supported: true}
    - {type: AllNamespaces, supported: true}
