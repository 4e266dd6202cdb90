# The table in README.md is generated from these comments, and values.schema.json validates the values. ValuesTest
# compares all three; its Javadoc says how to regenerate the table.

# The namespaces that the operator watches and has permissions in. If empty, it watches all namespaces.
watchNamespaces: []

# The name of the operator's Deployment and ServiceAccount, instead of `kserf-operator`. Roles keep their names.
fullnameOverride: ""
# Extra labels for all objects and for the operator's pods, except CRDs and custom resources.
commonLabels: {}
# Extra annotations for all objects, except pods, CRDs and custom resources.
commonAnnotations: {}

serviceAccount:
  # Whether the chart creates the operator's ServiceAccount.
  create: true
  # The name of the ServiceAccount. Defaults to the name of the Deployment.
  name: ""
  # Annotations for the ServiceAccount.
  annotations: {}

rbac:
  # Whether the chart creates the operator's roles, their bindings, and the admission policy that limits them. If `false`, create them yourself from deploy/base/rbac.yaml.
  create: true

crds:
  # Whether the chart installs and upgrades the CRDs. They are kept when the chart is uninstalled. Set this to `false` for all but one release in a cluster.
  install: true

operator:
  # The number of operator replicas. One is the leader, and the others are standbys.
  replicas: 2
  image:
    # The operator's image, without its tag.
    repository: ghcr.io/kserf/kserf-operator
    # The image tag, optionally with a digest: `0.1.0@sha256:…`. Defaults to the chart's appVersion.
    tag: ""
    # The image pull policy: `Always`, `IfNotPresent` or `Never`.
    pullPolicy: IfNotPresent
  # Names of Secrets in the release's namespace for pulling the image.
  imagePullSecrets: []
  # Extra environment variables. Each value is a string, or a `valueFrom` as in a Pod. docs/concepts/operator.md lists the settings.
  env:
    # Whether the log is written as JSON, one object per line.
    KSERF_LOG_JSON: "true"
  # Compute resources for the operator's container. There is no CPU limit, because it would only slow down startup.
  resources:
    requests: {cpu: 200m, memory: 192Mi}
    limits: {memory: 384Mi}
  # The node selector for the operator's pods.
  nodeSelector: {kubernetes.io/os: linux}
  # Tolerations for the operator's pods.
  tolerations: []
  # The PriorityClass of the operator's pods. No node is healed while no operator runs.
  priorityClassName: system-cluster-critical
  # Affinity for the operator's pods. By default, they prefer different nodes and zones.
  affinity: {}
  # Extra topology spread constraints for the operator's pods. One for `kubernetes.io/hostname` replaces the default, which requires different nodes if there are two.
  topologySpreadConstraints: []
  # Extra volumes for the operator's pods.
  volumes: []
  # Extra volume mounts for the operator's container.
  volumeMounts: []
  # Annotations for the operator's Deployment.
  annotations: {}
  # Annotations for the operator's pods.
  podAnnotations: {}
  # Extra labels for the operator's pods.
  podLabels: {}

agent:
  # The agent image for SerfClusters that do not specify one. Defaults to the image of the operator's release.
  image: ""

healing:
  # Whether SerfHealingPolicies may act. Grants the operator permissions to change nodes, evict pods, create Jobs and delete Machines.
  enabled: false
  policy:
    # The sample to create as a first SerfHealingPolicy for the SerfCluster `cluster.name`: `serfhealingpolicy`, `gray-failures`, `failover` or `combined`. The last two need a Secret for each BMC. As with `cluster.create`, upgrades do not change it, and you must delete it before you uninstall the release.
    sample: ""
    # Changes to the sample's spec, such as `mode: Enforce`. The samples are in mode Observe.
    spec: {}

reload:
  # Whether SerfClusters may enable `spec.reloader`. Grants the operator permissions to annotate pods, and to run pods that can access all pods' volumes and signal processes.
  enabled: false

monitoring:
  # Whether to create a PodMonitor for the operator, alert rules, and dashboards for the Grafana sidecar. Requires the Prometheus Operator.
  enabled: false
  # Extra labels for the monitoring objects, such as the labels by which your Prometheus selects rules.
  labels: {}

networkPolicy:
  # Whether to create a NetworkPolicy that lets the operator work in a default-deny namespace. It allows DNS and the ports below, to any address.
  enabled: false
  # The TCP ports of the API server: those of the Service `kubernetes` and of its endpoints.
  apiServerPorts: [443, 6443]
  # The TCP ports on the nodes: each SerfCluster's `spec.ports.rpc`, `spec.ports.resetConnections` and `spec.ports.reloader`.
  agentPorts: [7373, 9748, 9749]
  # The NetworkPolicy peers that may read the operator's metrics. If empty, all may.
  metricsFrom: []
  # Extra egress rules, for example for webhooks, BMCs, and the members of a SerfCluster with `spec.spectate`.
  extraEgress: []

uninstallCheck:
  # Whether `helm uninstall` runs a Job that refuses while the operator still manages SerfClusters, healing policies or healings.
  enabled: true

cluster:
  # Whether to create a first SerfCluster, unless one of this name exists. Upgrades do not change it, and you must delete it before you uninstall the release. If a tool such as Argo CD renders the chart, leave this off and keep the SerfCluster among your own manifests.
  create: false
  # The name of the SerfCluster.
  name: fleet
  # The namespace of the SerfCluster, which must exist and allow host-network pods. Defaults to the first of watchNamespaces, or else the release's namespace.
  namespace: ""
  # The spec of the SerfCluster. `kubectl explain serfcluster.spec` lists the fields. If empty, agents run on all Linux nodes.
  spec: {}
