# Three Prometheus servers that reload within seconds whenever their ConfigMap changes. The SerfCluster must allow this namespace in
# spec.allowedNamespaces, and have spec.reloader.enabled: docs/guides/reload-configuration.md shows every step.
apiVersion: v1
kind: Namespace
metadata:
  name: metrics
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: prometheus
  namespace: metrics
data:
  prometheus.yml: |
    global:
      external_labels: {release: v0}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: prometheus
  namespace: metrics
spec:
  replicas: 3
  selector:
    matchLabels: {app: prometheus}
  template:
    metadata:
      labels: {app: prometheus}
    spec:
      containers:
        - name: prometheus
          image: prom/prometheus:v2.42.0
          args: [--config.file=/config/prometheus.yml, --storage.tsdb.path=/data, --web.enable-lifecycle]
          ports: [{name: http, containerPort: 9090}]
          readinessProbe: {httpGet: {port: http, path: /-/ready}, periodSeconds: 2}
          volumeMounts:
            - {name: config, mountPath: /config}
            - {name: data, mountPath: /data}
      volumes:
        - {name: config, configMap: {name: prometheus}}
        - {name: data, emptyDir: {}}
---
apiVersion: kserf.io/v1alpha1
kind: SerfHandler
metadata:
  name: prometheus
  namespace: metrics
spec:
  clusterRef: {namespace: kserf-system, name: fleet}
  podSelector:
    matchLabels: {app: prometheus}
  reload:
    configMaps: [prometheus]
    http: {port: http, path: /-/reload}
