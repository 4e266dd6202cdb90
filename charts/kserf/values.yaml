# The table in README.md is generated from these comments, and values.schema.json validates the values. ValuesTest
# compares all three; its Javadoc says how to regenerate the table.

# Namespaces that the operator watches; it has rights only in these. If empty, all namespaces.
watchNamespaces: []

# The name of the operator's Deployment and ServiceAccount, instead of `kserf-operator`. Roles keep their names.
fullnameOverride: ""
# Further labels of all objects and of the operator's pods, but not of custom resources and their definitions.
commonLabels: {}
# Further annotations of the same objects, but not of pods.
commonAnnotations: {}

serviceAccount:
  # Whether the chart creates the operator's ServiceAccount.
  create: true
  # Its name. If empty, that of the Deployment.
  name: ""
  # Its annotations.
  annotations: {}

rbac:
  # Whether the chart creates the operator's roles, their bindings, and the policy that limits them. With `false`, do so yourself: deploy/base/rbac.yaml has them.
  create: true

crds:
  # Whether the chart installs and upgrades the custom resource definitions. They stay when it is uninstalled. Use `false` for all but one release in a cluster.
  install: true

operator:
  # How many operators run. One leads, and the others stand by.
  replicas: 2
  image:
    # The operator's image, without its tag.
    repository: ghcr.io/kserf/kserf-operator
    # Its tag, also with a digest: `0.1.0@sha256:…`. If empty, the chart's appVersion.
    tag: ""
    # `Always`, `IfNotPresent` or `Never`.
    pullPolicy: IfNotPresent
  # Names of Secrets in the release's namespace for pulling the image.
  imagePullSecrets: []
  # Further environment variables, each a text or a `valueFrom` as in a Pod; docs/operating.md lists the settings.
  env:
    # Whether the log is written as JSON, one object per line.
    KSERF_LOG_JSON: "true"
  # Compute resources of the operator's container. There is no CPU limit: it would only slow the start.
  resources:
    requests: {cpu: 50m, memory: 192Mi}
    limits: {memory: 384Mi}
  # Labels of the nodes that it may run on.
  nodeSelector: {kubernetes.io/os: linux}
  # Taints that it tolerates.
  tolerations: []
  # Its PriorityClass. Without an operator, no node is healed.
  priorityClassName: system-cluster-critical
  # Its affinity. If empty, the operators run on different nodes and in different zones if possible.
  affinity: {}
  # How its pods are spread over zones and nodes.
  topologySpreadConstraints: []
  # Further volumes of its pods, as in a Pod.
  volumes: []
  # Where its container mounts them.
  volumeMounts: []
  # Annotations of its Deployment.
  annotations: {}
  # Annotations of its pods.
  podAnnotations: {}
  # Further labels of its pods.
  podLabels: {}

agent:
  # The agents' image, for SerfClusters that name none. If empty, that of the operator's release.
  image: ""

healing:
  # Whether SerfHealingPolicies may act. Gives the operator the rights to change nodes, evict pods, create Jobs and delete Machines.
  enabled: false

monitoring:
  # Whether Prometheus finds the operator's metrics and gets alert rules, and Grafana's sidecar finds dashboards. Needs the Prometheus Operator.
  enabled: false
  # Further labels of these objects, such as those by which your Prometheus selects rules.
  labels: {}

cluster:
  # Whether to create a first SerfCluster, unless one of this name exists. Upgrades do not change it, and it stays when the release is removed. If a tool such as Argo CD renders the chart, leave this off and keep the SerfCluster among your own manifests.
  create: false
  # Its name.
  name: fleet
  # Its namespace, which must exist and allow pods on the host's network. If empty, the first of watchNamespaces, else the release's.
  namespace: ""
  # Its spec; `kubectl explain serfcluster.spec` lists the fields. If empty, a cluster of all Linux nodes.
  spec: {}
