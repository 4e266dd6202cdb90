# One question to the members that carry a tag, with their answers in its status. It is asked once: to ask again, delete
# it and apply this file again. Answers come from the query handlers of the members.
apiVersion: kserf.io/v1alpha1
kind: SerfQuery
metadata:
  name: load
  namespace: kserf-system
spec:
  clusterRef: {name: fleet}
  name: load
  target:
    tags: {role: node}
  timeout: 10s
  ttlAfterFinished: 1h
