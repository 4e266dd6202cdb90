# The members with a tag as the endpoints of Service web, which is created if it does not exist. A failed member is removed about a
# second after its failure is detected, and members that leave get no new connections.
# A SerfService in another namespace needs permission in the SerfCluster's spec.allowedServiceNamespaces, such as
# {from: Selector, selector: {matchLabels: {kubernetes.io/metadata.name: shop}}}, and names the SerfCluster's namespace in its clusterRef.
apiVersion: kserf.io/v1alpha1
kind: SerfService
metadata:
  name: web
  namespace: kserf-system
spec:
  clusterRef: {name: fleet}
  memberSelector:
    tags: {role: web}
  ports:
    - {name: http, port: 80, portFromTag: http_port}
