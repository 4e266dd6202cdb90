# Generated from charts/kserf by KustomizeFilesTest.
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: kserf-operator
  namespace: kserf-system
  labels:
    app.kubernetes.io/part-of: kserf
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: kserf-operator
  namespace: kserf-system
  labels:
    app.kubernetes.io/name: kserf-operator
    app.kubernetes.io/part-of: kserf
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/name: kserf-operator
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: kserf-operator
  namespace: kserf-system
  labels:
    app.kubernetes.io/name: kserf-operator
    app.kubernetes.io/part-of: kserf
spec:
  replicas: 2
  selector:
    matchLabels:
      app.kubernetes.io/name: kserf-operator
  template:
    metadata:
      labels:
        app.kubernetes.io/name: kserf-operator
        app.kubernetes.io/part-of: kserf
      annotations:
        cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes: tmp
    spec:
      serviceAccountName: kserf-operator
      priorityClassName: system-cluster-critical
      nodeSelector:
        kubernetes.io/os: linux
      securityContext:
        runAsNonRoot: true
        seccompProfile:
          type: RuntimeDefault
      volumes:
      - name: tmp
        emptyDir: {}
      topologySpreadConstraints:
      - topologyKey: kubernetes.io/hostname
        maxSkew: 1
        whenUnsatisfiable: DoNotSchedule
        nodeTaintsPolicy: Honor
        matchLabelKeys:
        - pod-template-hash
        labelSelector:
          matchLabels:
            app.kubernetes.io/name: kserf-operator
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - weight: 100
            podAffinityTerm:
              topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: kserf-operator
          - weight: 50
            podAffinityTerm:
              topologyKey: topology.kubernetes.io/zone
              labelSelector:
                matchLabels:
                  app.kubernetes.io/name: kserf-operator
      containers:
      - name: operator
        image: ghcr.io/kserf/kserf-operator:0.1.0-SNAPSHOT
        resources:
          limits:
            memory: 384Mi
          requests:
            cpu: 200m
            memory: 192Mi
        securityContext:
          allowPrivilegeEscalation: false
          readOnlyRootFilesystem: true
          capabilities:
            drop:
            - ALL
        volumeMounts:
        - name: tmp
          mountPath: /tmp
        env:
        - name: KSERF_LEADER_ELECTION
          value: "true"
        - name: KSERF_NAMESPACE
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: metadata.namespace
        - name: KSERF_INSTANCE
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: metadata.name
        - name: KSERF_NODE_NAME
          valueFrom:
            fieldRef:
              apiVersion: v1
              fieldPath: spec.nodeName
        - name: KSERF_LOG_JSON
          value: "true"
        ports:
        - name: http
          containerPort: 8080
        startupProbe:
          httpGet:
            path: /q/health/live
            port: http
          periodSeconds: 2
          timeoutSeconds: 10
          failureThreshold: 300
        livenessProbe:
          httpGet:
            path: /q/health/live
            port: http
          timeoutSeconds: 10
          failureThreshold: 12
        readinessProbe:
          httpGet:
            path: /q/health/ready
            port: http
          timeoutSeconds: 10
