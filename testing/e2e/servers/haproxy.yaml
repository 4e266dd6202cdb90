# HAProxy with a master process, which is older than its workers and therefore receives the signal.
apiVersion: v1
kind: ConfigMap
metadata: {name: haproxy}
data:
  haproxy.cfg: |
    global
      maxconn 100
      ssl-load-extra-del-ext
    frontend web
      mode http
      timeout client 10s
      bind :8080
      bind :8443 ssl crt /tls/tls.crt
      http-request return content-type text/plain string "release: v0"
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: haproxy}
spec:
  replicas: 2
  selector: {matchLabels: {app: haproxy}}
  template:
    metadata: {labels: {app: haproxy}}
    spec:
      containers:
        - name: haproxy
          image: example.com/haproxy:1
          args: [-W, -db, -f, /config/haproxy.cfg]
          ports: [{name: http, containerPort: 8080}]
          readinessProbe: {httpGet: {port: http}, periodSeconds: 2, timeoutSeconds: 5}
          volumeMounts: [{name: config, mountPath: /config}, {name: tls, mountPath: /tls}]
      volumes: [{name: config, configMap: {name: haproxy}}, {name: tls, secret: {secretName: haproxy-tls}}]
---
apiVersion: kserf.io/v1alpha1
kind: SerfHandler
metadata: {name: haproxy}
spec:
  clusterRef: {namespace: kserf-system, name: fleet}
  podSelector: {matchLabels: {app: haproxy}}
  reload:
    configMaps: [haproxy]
    secrets: [haproxy-tls]
    signal: {name: SIGUSR2, program: haproxy}
