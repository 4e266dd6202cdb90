# Generated from the Java types in crds: see CrdManifestsTest.
apiVersion: "apiextensions.k8s.io/v1"
kind: "CustomResourceDefinition"
metadata:
  labels:
    app.kubernetes.io/part-of: "kserf"
  name: "serfmemberslices.kserf.io"
spec:
  conversion:
    strategy: "None"
  group: "kserf.io"
  names:
    kind: "SerfMemberSlice"
    categories:
    - "kserf"
    listKind: "SerfMemberSliceList"
    plural: "serfmemberslices"
    shortNames:
    - "sms"
    singular: "serfmemberslice"
  scope: "Namespaced"
  versions:
  - additionalPrinterColumns:
    - jsonPath: ".metadata.labels.kserf\\.io/cluster"
      name: "Cluster"
      type: "string"
    - jsonPath: ".members[0].name"
      name: "First Member"
      type: "string"
    - jsonPath: ".metadata.creationTimestamp"
      name: "Age"
      type: "date"
    name: "v1alpha1"
    schema:
      openAPIV3Schema:
        description: "Up to 100 members of the SerfCluster that the label kserf.io/cluster\
          \ names. Only the operator writes this object, and it reverts changes by\
          \ others."
        properties:
          members:
            description: "Members, sorted by name."
            items:
              properties:
                address:
                  description: "The member's gossip address, IP:PORT."
                  type: "string"
                external:
                  description: "True if the member is not an agent of this SerfCluster."
                  type: "boolean"
                failureCause:
                  description: "Why the member has failed, if other members observed\
                    \ it. Hung: its process does not respond. Crashed: its process\
                    \ has exited, but its machine responds. Unreachable: its machine\
                    \ does not respond."
                  enum:
                  - "Crashed"
                  - "Hung"
                  - "Unreachable"
                  type: "string"
                lastTransitionTime:
                  description: "When the operator first saw this status."
                  format: "date-time"
                  pattern: "^[-0-9]+T[:0-9]+([.][0-9]{1,9})?(Z|[-+](0[0-9]|1[0-4]):[0-5][0-9])$"
                  type: "string"
                name:
                  description: "The member's name. An agent on a node has the node's\
                    \ name."
                  type: "string"
                status:
                  description: "Alive, Leaving, Left or Failed."
                  enum:
                  - "Alive"
                  - "Failed"
                  - "Leaving"
                  - "Left"
                  type: "string"
                tags:
                  additionalProperties:
                    type: "string"
                  description: "The member's tags."
                  type: "object"
                unreachable:
                  description: "True if the member is Alive, but several members get\
                    \ no answer from it, not even from its kernel. It will answer\
                    \ again, or fail after spec.failureTimeout."
                  type: "boolean"
                zone:
                  description: "The member's zone: the node label topology.kubernetes.io/zone,\
                    \ or else the member's tag of that name, or else its tag named\
                    \ zone."
                  type: "string"
              required:
              - "address"
              - "name"
              - "status"
              type: "object"
            maxItems: 100
            type: "array"
            x-kubernetes-list-type: "atomic"
        type: "object"
    served: true
    storage: true
