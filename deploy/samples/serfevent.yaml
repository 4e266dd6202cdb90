# One user event to every member of the cluster. It is sent once: for another event, change metadata.name.
apiVersion: kserf.io/v1alpha1
kind: SerfEvent
metadata:
  name: deploy-v42
  namespace: kserf-system
spec:
  clusterRef: {name: fleet}
  name: deploy
  payload: v42
  ttlAfterFinished: 1h
