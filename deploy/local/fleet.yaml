# The playground's cluster. docs/send-an-event.md adds an application that receives its events.
apiVersion: kserf.io/v1alpha1
kind: SerfCluster
metadata:
  name: fleet
  namespace: kserf-system
spec:
  tags: {role: node}
  nodeLabelsAsTags: [topology.kubernetes.io/zone]
