# Three nginx servers that reload when their certificate is renewed or their ConfigMap changes. The SerfCluster must allow this namespace,
# and have spec.reloader: {enabled: true, signals: true}. See docs/guides/reload-configuration.md.
#
# The pods start once the Secret exists. Use a Certificate of cert-manager with secretName: nginx-tls, or create and renew it yourself:
#   kubectl create secret tls nginx-tls -n web --cert tls.crt --key tls.key --dry-run=client -o yaml | kubectl apply --server-side -f -
# While nginx.conf is invalid, nginx keeps its old certificate and stays ready, so monitor the certificate that it serves:
#   openssl s_client -connect POD_IP:8443 </dev/null | openssl x509 -noout -enddate
apiVersion: v1
kind: Namespace
metadata:
  name: web
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: nginx
  namespace: web
data:
  nginx.conf: |
    daemon off;
    error_log stderr notice;
    events {}
    http {
      access_log off;
      server {
        listen 8080;
        listen 8443 ssl;
        ssl_certificate /tls/tls.crt;
        ssl_certificate_key /tls/tls.key;
        location / { return 200 "release: v0\n"; }
        location /ready { return 204; }
      }
    }
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: nginx
  namespace: web
spec:
  replicas: 3
  selector:
    matchLabels: {app: nginx}
  template:
    metadata:
      labels: {app: nginx}
    spec:
      containers:
        - name: nginx
          image: nginx:stable
          command: [nginx, -c, /config/nginx.conf]
          ports: [{name: http, containerPort: 8080}, {name: https, containerPort: 8443}]
          # The other pods are reloaded only if the first pod still passes this probe.
          readinessProbe: {httpGet: {port: http, path: /ready}, periodSeconds: 2}
          volumeMounts:
            - {name: config, mountPath: /config}
            - {name: tls, mountPath: /tls}
      volumes:
        - {name: config, configMap: {name: nginx}}
        - {name: tls, secret: {secretName: nginx-tls}}
---
apiVersion: kserf.io/v1alpha1
kind: SerfHandler
metadata:
  name: nginx
  namespace: web
spec:
  clusterRef: {namespace: kserf-system, name: fleet}
  podSelector:
    matchLabels: {app: nginx}
  reload:
    configMaps: [nginx]
    secrets: [nginx-tls]
    signal: {name: SIGHUP, container: nginx}
