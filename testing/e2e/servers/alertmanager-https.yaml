# Alertmanager that requires TLS, the user "test" and the password "test".
apiVersion: v1
kind: ConfigMap
metadata: {name: alertmanager}
data:
  alertmanager.yml: |
    route: {receiver: "release: v0"}
    receivers: [{name: "release: v0"}]
  web.yml: |
    tls_server_config: {cert_file: /tls/tls.crt, key_file: /tls/tls.key}
    basic_auth_users: {test: $2b$04$k1PC8Hl9yfE..HaebvxmKOXRbUIO6kywJSwmu0PFKV7dQ.eXhUNaa}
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
          args: [--config.file=/config/alertmanager.yml, --storage.path=/data, --cluster.listen-address=, --web.config.file=/config/web.yml]
          ports: [{name: http, containerPort: 9093}]
          readinessProbe: {tcpSocket: {port: http}, periodSeconds: 2, timeoutSeconds: 5}
          volumeMounts: [{name: config, mountPath: /config}, {name: tls, mountPath: /tls}]
      volumes: [{name: config, configMap: {name: alertmanager}}, {name: tls, secret: {secretName: alertmanager-tls}}]
---
apiVersion: v1
kind: Secret
metadata: {name: password}
stringData: {header: Basic dGVzdDp0ZXN0}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: reload}
rules: [{apiGroups: [""], resources: [secrets], resourceNames: [password, alertmanager-tls], verbs: [get]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: reload}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: reload}
subjects: [{kind: ServiceAccount, name: kserf-operator, namespace: kserf-system}]
---
apiVersion: kserf.io/v1alpha1
kind: SerfHandler
metadata: {name: alertmanager}
spec:
  clusterRef: {namespace: kserf-system, name: fleet}
  podSelector: {matchLabels: {app: alertmanager}}
  reload:
    configMaps: [alertmanager]
    http:
      port: http
      path: /-/reload
      header: {name: Authorization, secretKeyRef: {name: password, key: header}}
      tls: {serverName: server.test, caSecretKeyRef: {name: alertmanager-tls, key: tls.crt}}
