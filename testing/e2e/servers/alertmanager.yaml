# Alertmanager, whose status shows the name of its receiver.
apiVersion: v1
kind: ConfigMap
metadata: {name: alertmanager}
data:
  alertmanager.yml: |
    route: {receiver: "release: v0"}
    receivers: [{name: "release: v0"}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: alertmanager}
spec:
  replicas: 2
  selector: {matchLabels: {app: alertmanager}}
  template:
    metadata: {labels: {app: alertmanager}}
    spec:
      containers:
        - name: alertmanager
          image: example.com/alertmanager:1
          args: [--config.file=/config/alertmanager.yml, --storage.path=/data, --cluster.listen-address=]
          ports: [{name: http, containerPort: 9093}]
          readinessProbe: {httpGet: {port: http, path: /-/ready}, periodSeconds: 2, timeoutSeconds: 5}
          volumeMounts: [{name: config, mountPath: /config}]
      volumes: [{name: config, configMap: {name: alertmanager}}]
---
apiVersion: kserf.io/v1alpha1
kind: SerfHandler
metadata: {name: alertmanager}
spec:
  clusterRef: {namespace: kserf-system, name: fleet}
  podSelector: {matchLabels: {app: alertmanager}}
  reload:
    configMaps: [alertmanager]
    http: {port: http, path: /-/reload}
