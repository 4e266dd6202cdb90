# The playground installs the CRDs and the operator's permissions. The operator itself runs as a local process.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../base
patches:
  - target: {kind: Deployment, name: kserf-operator}
    patch: |
      - {op: replace, path: /spec/replicas, value: 0}
