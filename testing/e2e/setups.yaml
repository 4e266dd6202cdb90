# The workloads of `kserf-bench setups`. The label "app" names a constant of Setup.java. Each workload has one pod on node-5.
apiVersion: v1
kind: List
items:
  # The plain single replica only prefers its node, so that it can move.
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: single, labels: {app: single}}
    spec:
      selector: {matchLabels: {app: single}}
      template:
        metadata: {labels: {app: single}}
        spec: &single
          containers: &containers
            - name: hello
              image: localhost/kserf-e2e:1
              args: [hello, "8080"]
              resources: {requests: {cpu: 100m}}
              readinessProbe: {httpGet: {path: /, port: 8080}, periodSeconds: 2}
          affinity:
            nodeAffinity:
              preferredDuringSchedulingIgnoredDuringExecution:
                - {weight: 100, preference: {matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node-5]}]}}
  - apiVersion: v1
    kind: Service
    metadata: {name: single, labels: {app: single}}
    spec: {selector: {app: single}, ports: [{port: 8080}]}

  # The plain pair has a pod in each zone. Both pods can run on node-3 if they must.
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: replicas, labels: {app: replicas}}
    spec:
      replicas: 2
      selector: {matchLabels: {app: replicas}}
      template:
        metadata: {labels: {app: replicas}}
        spec: &pair
          containers: *containers
          affinity:
            nodeAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
                nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node-3, node-5]}]}]
            podAntiAffinity:
              preferredDuringSchedulingIgnoredDuringExecution:
                - {weight: 100, podAffinityTerm: {topologyKey: kubernetes.io/hostname, labelSelector: {}, matchLabelKeys: [app]}}
  - apiVersion: v1
    kind: Service
    metadata: {name: replicas, labels: {app: replicas}}
    spec: {selector: {app: replicas}, ports: [{port: 8080}]}

  # The Service of an ingress controller. The client uses its cluster IP.
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: ingress, labels: {app: ingress}}
    spec:
      replicas: 2
      selector: {matchLabels: {app: ingress}}
      template:
        metadata: {labels: {app: ingress}}
        spec: *pair
  - apiVersion: v1
    kind: Service
    metadata: {name: ingress, labels: {app: ingress}}
    spec: {selector: {app: ingress}, ports: [{port: 8080}], type: LoadBalancer, externalTrafficPolicy: Local}

  # The client is in the zone of node-5, so all its requests go to that node.
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: zonal, labels: {app: zonal}}
    spec:
      replicas: 2
      selector: {matchLabels: {app: zonal}}
      template:
        metadata: {labels: {app: zonal}}
        spec: *pair
  - apiVersion: v1
    kind: Service
    metadata: {name: zonal, labels: {app: zonal}}
    spec: {selector: {app: zonal}, ports: [{port: 8080}], trafficDistribution: PreferClose}

  # The benchmark removes node-4 before it cuts the power.
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: scale-down, labels: {app: scale-down}}
    spec:
      selector: {matchLabels: {app: scale-down}}
      template:
        metadata: {labels: {app: scale-down}}
        spec: *single
  - apiVersion: v1
    kind: Service
    metadata: {name: scale-down, labels: {app: scale-down}}
    spec: {selector: {app: scale-down}, ports: [{port: 8080}]}

  # The benchmark's webhook selects only these pods.
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: webhook, labels: {app: webhook}}
    spec:
      selector: {matchLabels: {app: webhook}}
      template:
        metadata: {labels: {app: webhook}}
        spec: *single
  - apiVersion: v1
    kind: Service
    metadata: {name: webhook, labels: {app: webhook}}
    spec: {selector: {app: webhook}, ports: [{port: 8080}]}

  # No taint keeps a replacement off the dead node.
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: tolerant, labels: {app: tolerant}}
    spec:
      selector: {matchLabels: {app: tolerant}}
      template:
        metadata: {labels: {app: tolerant}}
        spec: {<<: *single, tolerations: [{operator: Exists}]}
  - apiVersion: v1
    kind: Service
    metadata: {name: tolerant, labels: {app: tolerant}}
    spec: {selector: {app: tolerant}, ports: [{port: 8080}]}

  # The dead node still counts as a domain, so a replacement on node-3 would exceed maxSkew.
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: spread, labels: {app: spread}}
    spec:
      replicas: 2
      selector: {matchLabels: {app: spread}}
      template:
        metadata: {labels: {app: spread}}
        spec:
          <<: *pair
          topologySpreadConstraints:
            - maxSkew: 1
              topologyKey: kubernetes.io/hostname
              whenUnsatisfiable: DoNotSchedule
              labelSelector: {matchLabels: {app: spread}}
              matchLabelKeys: [pod-template-hash]
  - apiVersion: v1
    kind: Service
    metadata: {name: spread, labels: {app: spread}}
    spec: {selector: {app: spread}, ports: [{port: 8080}]}

  # The benchmark decides when each pod has finished starting.
  - apiVersion: apps/v1
    kind: Deployment
    metadata: {name: slow-start, labels: {app: slow-start}}
    spec:
      selector: {matchLabels: {app: slow-start}}
      template:
        metadata: {labels: {app: slow-start}}
        spec: {<<: *single, readinessGates: [{conditionType: kserf.test/started}]}
  - apiVersion: v1
    kind: Service
    metadata: {name: slow-start, labels: {app: slow-start}}
    spec: {selector: {app: slow-start}, ports: [{port: 8080}]}
