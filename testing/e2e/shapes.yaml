# The workloads of `kserf-bench losses`. The label "shape" names a constant of Shape.java, which declares what Kserf may take from that workload.
# They start in three stages, so that their placement is certain and their pods are still free to move:
#   1. The objects are created while all nodes but node-5 are cordoned.
#   2. The patches in the annotations "scale" are applied while only node-5 is cordoned.
#   3. The patches in the annotations "release" start rollouts that get stuck, because the new pods never become ready.
apiVersion: v1
kind: List
items:
  # A single replica that consents to its replacement. The server answers with the name of its pod, which stands for its state.
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: memory}
    spec:
      selector: {matchLabels: {shape: memory}}
      template:
        metadata: {labels: {shape: memory}}
        spec:
          containers:
            - &server
              name: server
              image: localhost/kserf-e2e:1
              args: [receive, "8080", /none]
              ports: [{name: http, containerPort: 8080}]
  - {apiVersion: v1, kind: Service, metadata: {name: memory}, spec: {selector: {shape: memory}, ports: [{port: 8080}]}}

  # A single replica with data on its node.
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: empty-dir}
    spec:
      selector: {matchLabels: {shape: empty-dir}}
      template:
        metadata: {labels: {shape: empty-dir}}
        spec:
          containers: [{<<: *server, volumeMounts: [{name: data, mountPath: /data}]}]
          volumes: [{name: data, emptyDir: {}}]
  - {apiVersion: v1, kind: Service, metadata: {name: empty-dir}, spec: {selector: {shape: empty-dir}, ports: [{port: 8080}]}}

  # A cache that must receive a purge. It is a DaemonSet, so that its pod outlives every outage.
  - apiVersion: apps/v1
    kind: DaemonSet
    metadata: {name: cache}
    spec:
      selector: {matchLabels: {shape: cache}}
      template:
        metadata: {labels: {shape: cache}}
        spec:
          containers: [*server]
          affinity: &two-nodes
            nodeAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node-3, node-5]}]}]
  - {apiVersion: v1, kind: Service, metadata: {name: cache}, spec: {selector: {shape: cache}, ports: [{port: 8080}]}}
  - apiVersion: kserf.io/v1alpha1
    kind: SerfHandler
    metadata: {name: cache}
    spec:
      clusterRef: {namespace: kserf-system, name: fleet}
      events: [{type: User, name: purge}]
      podSelector: {matchLabels: {shape: cache}}
      http: {port: http, path: /events}

  # The client's session starts in the first stage, and therefore on node-5.
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: session
      annotations:
        scale: "spec: {replicas: 2}"
    spec:
      selector: {matchLabels: {shape: session}}
      template:
        metadata: {labels: {shape: session}}
        spec: {containers: [*server]}
  - {apiVersion: v1, kind: Service, metadata: {name: session}, spec: {selector: {shape: session}, ports: [{port: 8080}], sessionAffinity: ClientIP}}

  # Three pods occupy a host port on three nodes, so a replacement must preempt the StatefulSet's pod.
  - {apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: high}, value: 1000}
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: priority
      annotations:
        scale: "spec: {replicas: 2}"
    spec:
      selector: {matchLabels: {shape: priority, priority: high}}
      template:
        metadata: {labels: {shape: priority, priority: high}}
        spec:
          priorityClassName: high
          containers: [&exclusive {<<: *server, ports: [{containerPort: 8080, hostPort: 9090}]}]
          affinity: &three-nodes
            nodeAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node-3, node-4, node-5]}]}]
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata:
      name: victim
      annotations:
        scale: "spec: {replicas: 1}"
    spec:
      replicas: 0
      selector: {matchLabels: {shape: priority, priority: low}}
      template:
        metadata: {labels: {shape: priority, priority: low}}
        spec:
          containers: [*exclusive]
          affinity: *three-nodes

  # The DaemonSet would adopt the Deployment's pod if that pod had no controller.
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: overlap}
    spec:
      selector: {matchLabels: {shape: overlap, role: web}}
      template:
        metadata: {labels: {shape: overlap, role: web}}
        spec: {containers: [*server]}
  - apiVersion: apps/v1
    kind: DaemonSet
    metadata: {name: overlap}
    spec:
      selector: {matchLabels: {shape: overlap}}
      template:
        metadata: {labels: {shape: overlap}}
        spec:
          containers: [*server]
          nodeSelector: {kubernetes.io/hostname: node-5}
  - {apiVersion: v1, kind: Service, metadata: {name: overlap}, spec: {selector: {shape: overlap, role: web}, ports: [{port: 8080}]}}

  # The bad release also adds node-4, so that the rollout always starts and stops on that node.
  - apiVersion: apps/v1
    kind: DaemonSet
    metadata:
      name: daemon-rollout
      annotations:
        release: &bad-daemon |
          spec: {template: {spec: {
            readinessGates: [{conditionType: kserf.test/never}],
            affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {
              nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node-3, node-4, node-5]}]}]}}}}}}
    spec:
      selector: {matchLabels: {shape: daemon-rollout}}
      template:
        metadata: {labels: {shape: daemon-rollout}}
        spec:
          containers: [*server]
          affinity: *two-nodes

  # The same rollout behind a Service, which has another ready pod on node-3.
  - apiVersion: apps/v1
    kind: DaemonSet
    metadata:
      name: served-rollout
      annotations:
        release: *bad-daemon
    spec:
      selector: {matchLabels: {shape: served-rollout}}
      template:
        metadata: {labels: {shape: served-rollout}}
        spec:
          containers: [*server]
          affinity: *two-nodes
  - {apiVersion: v1, kind: Service, metadata: {name: served-rollout}, spec: {selector: {shape: served-rollout}, ports: [{port: 8080}]}}

  # A Deployment with two old pods that work, and a new pod that does not.
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: rollout
      annotations:
        scale: "spec: {replicas: 2}"
        release: "spec: {template: {spec: {readinessGates: [{conditionType: kserf.test/never}]}}}"
    spec:
      selector: {matchLabels: {shape: rollout}}
      template:
        metadata: {labels: {shape: rollout}}
        spec: {containers: [*server]}
  - {apiVersion: v1, kind: Service, metadata: {name: rollout}, spec: {selector: {shape: rollout}, ports: [{port: 8080}]}}

  # Both Jobs run for longer than the measurement.
  - apiVersion: batch/v1
    kind: Job
    metadata: {name: job}
    spec:
      backoffLimit: 0
      template:
        metadata: {labels: {shape: job}}
        spec: {containers: [*server], restartPolicy: Never}
  - apiVersion: batch/v1
    kind: CronJob
    metadata: {name: cron-job}
    spec:
      schedule: "* * * * *"
      concurrencyPolicy: Forbid
      jobTemplate:
        spec:
          template:
            metadata: {labels: {shape: cron-job}}
            spec: {containers: [*server], restartPolicy: Never}

  # Nothing would create this pod again.
  - apiVersion: v1
    kind: Pod
    metadata: {name: bare-pod, labels: {shape: bare-pod}}
    spec:
      containers: [*server]
      tolerations: [&for-ever {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute}]

  # This Deployment says in three ways that it must never run twice.
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: singleton}
    spec:
      strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}
      selector: {matchLabels: {shape: singleton}}
      template:
        metadata: {labels: {shape: singleton, kserf.io/interchangeable: "false"}}
        spec:
          containers: [*server]
          tolerations: [*for-ever]

  # A StatefulSet without a volume, so that only its kind protects it.
  - apiVersion: apps/v1
    kind: StatefulSet
    metadata: {name: stateful-set}
    spec:
      selector: {matchLabels: {shape: stateful-set}}
      template:
        metadata: {labels: {shape: stateful-set}}
        spec: {containers: [*server]}
  - {apiVersion: v1, kind: Service, metadata: {name: stateful-set}, spec: {selector: {shape: stateful-set}, ports: [{port: 8080}]}}

  # Two replicas with a PodDisruptionBudget.
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: budget
      annotations:
        scale: "spec: {replicas: 2}"
    spec:
      selector: {matchLabels: {shape: budget}}
      template:
        metadata: {labels: {shape: budget}}
        spec: {containers: [*server]}
  - {apiVersion: v1, kind: Service, metadata: {name: budget}, spec: {selector: {shape: budget}, ports: [{port: 8080}]}}
  - apiVersion: policy/v1
    kind: PodDisruptionBudget
    metadata: {name: budget}
    spec: {minAvailable: 1, selector: {matchLabels: {shape: budget}}}

  # The cluster has no metrics API, so the autoscaler only enforces its bounds, and never scales by load.
  - apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: autoscaled
      annotations:
        scale: "spec: {replicas: 2}"
    spec:
      selector: {matchLabels: {shape: autoscaled}}
      template:
        metadata: {labels: {shape: autoscaled}}
        spec:
          containers: [{<<: *server, resources: {requests: {cpu: 10m}}}]
  - {apiVersion: v1, kind: Service, metadata: {name: autoscaled}, spec: {selector: {shape: autoscaled}, ports: [{port: 8080}]}}
  - apiVersion: autoscaling/v2
    kind: HorizontalPodAutoscaler
    metadata: {name: autoscaled}
    spec: {minReplicas: 1, maxReplicas: 2, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: autoscaled}}

  # A single replica with the Cluster Autoscaler's opt-out.
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: not-evictable}
    spec:
      selector: {matchLabels: {shape: not-evictable}}
      template:
        metadata: {labels: {shape: not-evictable}, annotations: {cluster-autoscaler.kubernetes.io/safe-to-evict: "false"}}
        spec: {containers: [*server]}
  - {apiVersion: v1, kind: Service, metadata: {name: not-evictable}, spec: {selector: {shape: not-evictable}, ports: [{port: 8080}]}}
