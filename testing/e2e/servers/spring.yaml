# The application in testing/binaries/spring-boot. Spring Boot reads config/application.yaml in its working directory.
apiVersion: v1
kind: ConfigMap
metadata: {name: spring}
data:
  application.yaml: |
    release: v0
    management.endpoints.web.exposure.include: health,refresh
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: spring}
spec:
  replicas: 2
  selector: {matchLabels: {app: spring}}
  template:
    metadata: {labels: {app: spring}}
    spec:
      containers:
        - name: spring
          image: example.com/spring:1
          command: [/java/bin/java, -XX:TieredStopAtLevel=1, -XX:+UseSerialGC, -Xmx96m, -cp, "/application:/application/*", example.Application]
          ports: [{name: http, containerPort: 8080}]
          readinessProbe: {httpGet: {port: http, path: /actuator/health}, periodSeconds: 2, timeoutSeconds: 5}
          volumeMounts: [{name: config, mountPath: /config}]
      volumes: [{name: config, configMap: {name: spring}}]
---
apiVersion: kserf.io/v1alpha1
kind: SerfHandler
metadata: {name: spring}
spec:
  clusterRef: {namespace: kserf-system, name: fleet}
  podSelector: {matchLabels: {app: spring}}
  reload:
    configMaps: [spring]
    http: {port: http, path: /actuator/refresh, body: Empty}
