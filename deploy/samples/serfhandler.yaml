# Posts events and queries to the pods of application.yaml, which also creates the namespace. The SerfCluster must allow that namespace in
# spec.allowedNamespaces: docs/guides/send-an-event.md shows every step.
apiVersion: kserf.io/v1alpha1
kind: SerfHandler
metadata:
  name: web
  namespace: shop
spec:
  clusterRef: {namespace: kserf-system, name: fleet}
  events: [{type: User, name: config-update}, {type: Query, name: state}, {type: MemberFailed}]
  podSelector:
    matchLabels: {app: web}
  http: {port: http, path: /events}
