# Queries the members that have a tag, and shows their responses in status. The query is sent once: to repeat it, delete
# it and apply this file again. Answers come from the query handlers of the members.
apiVersion: kserf.io/v1alpha1
kind: SerfQuery
metadata:
  name: load
  namespace: kserf-system
spec:
  clusterRef: {name: fleet}
  name: load
  memberSelector:
    tags: {role: node}
  timeout: 10s
  ttlAfterFinished: 1h
