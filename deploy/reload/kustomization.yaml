# Lets the operator run the reloader and annotate pods: kubectl apply -k deploy/reload
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - rbac.yaml
