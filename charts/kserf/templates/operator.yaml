apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "kserf.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    app.kubernetes.io/name: kserf-operator
    {{- include "kserf.labels" . | nindent 4 }}
  {{- with merge (dict) .Values.operator.annotations .Values.commonAnnotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  replicas: {{ .Values.operator.replicas }}
  selector:
    matchLabels: {app.kubernetes.io/name: kserf-operator}
  template:
    metadata:
      labels:
        {{- with merge (dict) .Values.operator.podLabels .Values.commonLabels }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
        app.kubernetes.io/name: kserf-operator
        app.kubernetes.io/part-of: kserf
      annotations:
        {{- merge (dict) .Values.operator.podAnnotations (dict "cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes" "tmp") | toYaml | nindent 8 }}
    spec:
      {{- include "kserf.podSettings" . | nindent 6 }}
      topologySpreadConstraints:
        {{- $hasHostname := false }}
        {{- range .Values.operator.topologySpreadConstraints }}
        {{- $hasHostname = or $hasHostname (eq (toString .topologyKey) "kubernetes.io/hostname") }}
        {{- list . | toYaml | nindent 8 }}
        {{- end }}
        {{- if not $hasHostname }}
        # Unlike a required anti-affinity, this lets the pods share a node if no other node can run them, and ignores the
        # old pods of a rollout. The leader separates the pods when another node becomes available.
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: DoNotSchedule
          nodeTaintsPolicy: Honor
          matchLabelKeys: [pod-template-hash]
          labelSelector:
            matchLabels: {app.kubernetes.io/name: kserf-operator}
        {{- end }}
      affinity:
        {{- with .Values.operator.affinity }}
        {{- toYaml . | nindent 8 }}
        {{- else }}
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: {app.kubernetes.io/name: kserf-operator}
            - weight: 50
              podAffinityTerm:
                topologyKey: topology.kubernetes.io/zone
                labelSelector:
                  matchLabels: {app.kubernetes.io/name: kserf-operator}
        {{- end }}
      containers:
        - name: operator
          {{- include "kserf.containerSettings" . | nindent 10 }}
          env:
            {{- include "kserf.environment" . | nindent 12 }}
          ports:
            - {name: http, containerPort: 8080}
          # A restart only adds load to an overloaded node, and the standby replaces a hung leader without any probe.
          startupProbe:
            httpGet: {path: /q/health/live, port: http}
            periodSeconds: 2
            timeoutSeconds: 10
            failureThreshold: 300
          livenessProbe:
            httpGet: {path: /q/health/live, port: http}
            timeoutSeconds: 10
            failureThreshold: 12
          readinessProbe:
            httpGet: {path: /q/health/ready, port: http}
            timeoutSeconds: 10
{{- if gt (int .Values.operator.replicas) 1 }}
---
# Draining nodes evicts one operator at a time.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "kserf.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    app.kubernetes.io/name: kserf-operator
    {{- include "kserf.labels" . | nindent 4 }}
  {{- with .Values.commonAnnotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app.kubernetes.io/name: kserf-operator}
{{- end }}
