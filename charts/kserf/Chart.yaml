apiVersion: v2
name: kserf
description: Serf for Kubernetes. Agents on every node detect failures by gossip, and an operator publishes the members as API resources.
type: application
version: 0.1.0-SNAPSHOT
appVersion: 0.1.0-SNAPSHOT
# The CRDs have selectable fields, which older API servers silently drop.
kubeVersion: ">=1.31.0-0"
keywords: [serf, gossip, membership, failure-detection, operator]
annotations:
  artifacthub.io/category: networking
  artifacthub.io/license: Apache-2.0
  artifacthub.io/operator: "true"
  artifacthub.io/crds: |
    - kind: SerfCluster
      version: v1alpha1
      name: serfclusters.kserf.io
      displayName: Serf cluster
      description: A cluster of agents, one on every selected node
    - kind: SerfEvent
      version: v1alpha1
      name: serfevents.kserf.io
      displayName: Serf event
      description: A user event, sent once to the members of a cluster
    - kind: SerfQuery
      version: v1alpha1
      name: serfqueries.kserf.io
      displayName: Serf query
      description: A query to the members of a cluster, with their responses
    - kind: SerfHandler
      version: v1alpha1
      name: serfhandlers.kserf.io
      displayName: Serf handler
      description: Delivers the events and queries of a cluster to pods
    - kind: SerfService
      version: v1alpha1
      name: serfservices.kserf.io
      displayName: Serf service
      description: Members of a cluster as the endpoints of a Service
    - kind: SerfHealingPolicy
      version: v1alpha1
      name: serfhealingpolicies.kserf.io
      displayName: Serf healing policy
      description: What the operator does to a node whose member has failed
  # These examples match deploy/samples.
  artifacthub.io/crdsExamples: |
    - apiVersion: kserf.io/v1alpha1
      kind: SerfCluster
      metadata:
        name: fleet
        namespace: kserf-system
      spec:
        tags: {role: node}
        nodeLabelsAsTags: [topology.kubernetes.io/zone]
        encryption: {rotation: {interval: 720h}}
    - apiVersion: kserf.io/v1alpha1
      kind: SerfEvent
      metadata:
        name: deploy-v42
        namespace: kserf-system
      spec:
        clusterRef: {name: fleet}
        name: deploy
        payload: v42
        ttlAfterFinished: 1h
    - apiVersion: kserf.io/v1alpha1
      kind: SerfQuery
      metadata:
        name: load
        namespace: kserf-system
      spec:
        clusterRef: {name: fleet}
        name: load
        memberSelector:
          tags: {role: node}
        timeout: 10s
        ttlAfterFinished: 1h
    - apiVersion: kserf.io/v1alpha1
      kind: SerfHandler
      metadata:
        name: web
        namespace: shop
      spec:
        clusterRef: {namespace: kserf-system, name: fleet}
        events: [{type: User, name: config-update}, {type: Query, name: state}, {type: MemberFailed}]
        podSelector:
          matchLabels: {app: web}
        http: {port: http, path: /events}
    - apiVersion: kserf.io/v1alpha1
      kind: SerfService
      metadata:
        name: web
        namespace: kserf-system
      spec:
        clusterRef: {name: fleet}
        memberSelector:
          tags: {role: web}
        ports:
          - {name: http, port: 80, portFromTag: http_port}
    - apiVersion: kserf.io/v1alpha1
      kind: SerfHealingPolicy
      metadata:
        name: heal
      spec:
        clusterRef: {namespace: kserf-system, name: fleet}
        steps:
          - taint: {}
          - replacePods: {}
            timeout: 5s
          - event: {name: node-lost, undoName: node-back}
        mode: Observe
