# Sends a setting to many members: the event carries the ConfigMap's data to the members with a tag, and its status shows how many
# have acknowledged it. Handlers of the event config-update apply it. For the next change give the event another name.
apiVersion: v1
kind: ConfigMap
metadata:
  name: features
  namespace: kserf-system
data:
  features.json: '{"new_checkout": true}'
---
apiVersion: kserf.io/v1alpha1
kind: SerfEvent
metadata:
  name: features-1
  namespace: kserf-system
spec:
  clusterRef: {name: fleet}
  name: config-update
  payloadFrom: {configMapKeyRef: {name: features, key: features.json}}
  memberSelector:
    tags: {role: node}
  ttlAfterFinished: 24h
