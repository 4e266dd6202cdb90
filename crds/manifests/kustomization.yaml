apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - serfclusters.yaml
  - serfevents.yaml
  - serffences.yaml
  - serfhandlers.yaml
  - serfhealingpolicies.yaml
  - serfhealings.yaml
  - serfmemberslices.yaml
  - serfqueries.yaml
  - serfservices.yaml
