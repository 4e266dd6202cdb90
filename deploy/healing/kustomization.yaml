# Grants the operator the permissions that SerfHealingPolicies need: kubectl apply -k deploy/healing
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - rbac.yaml
