# Generated from charts/kserf by KustomizeFilesTest.
# An operator that manages only its own namespace: kubectl apply -k deploy/namespaced
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../base
  - rbac.yaml
patches:
  - patch: |-
      $patch: delete
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRole
      metadata: {name: kserf-operator}
  - patch: |-
      $patch: delete
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: {name: kserf-operator}
  - target: {kind: Deployment, name: kserf-operator}
    patch: |-
      - {op: add, path: /spec/template/spec/containers/0/env/0, value: {"name":"KSERF_WATCH_NAMESPACES","value":"kserf-system"}}
