# The operator and its CRDs: kubectl apply -k deploy/base
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../../crds/manifests
  - namespace.yaml
  - rbac.yaml
  - operator.yaml
