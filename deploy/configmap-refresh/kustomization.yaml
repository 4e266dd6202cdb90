# Lets the operator annotate pods, so that changed ConfigMaps reach them in seconds: kubectl apply -k deploy/configmap-refresh
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - rbac.yaml
