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
          \ names. Only the operator writes this object: it reverts other changes."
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
                  description: "Why the member has failed, if other members saw it.\
                    \ Hung: its process does not respond. Crashed: its process has\
                    \ ended, its machine responds. Unreachable: its machine does not\
                    \ respond."
                  enum:
                  - "Crashed"
                  - "Hung"
                  - "Unreachable"
                  type: "string"
                joinTime:
                  description: "When the operator first saw the member alive, or alive\
                    \ again after it had left or failed. Only in SerfMemberSlices."
                  format: "date-time"
                  type: "string"
                lastTransitionTime:
                  description: "When the operator first saw this status."
                  format: "date-time"
                  type: "string"
                name:
                  description: "The member's name. An agent on a node has the node's\
                    \ name."
                  type: "string"
                node:
                  description: "The Kubernetes node that the member runs on. Missing\
                    \ for external members. Only in SerfMemberSlices."
                  type: "string"
                protocol:
                  description: "Versions of the gossip protocol (memberlist's) that\
                    \ the member supports. Only in SerfMemberSlices."
                  properties:
                    current:
                      description: "Version in use."
                      format: "int32"
                      type: "integer"
                    max:
                      description: "Highest supported version."
                      format: "int32"
                      type: "integer"
                    min:
                      description: "Lowest supported version."
                      format: "int32"
                      type: "integer"
                  type: "object"
                rtt:
                  description: "Median round trip time to the other members, such\
                    \ as 0.42ms, estimated from network coordinates. Changes of less\
                    \ than a quarter or 0.1 ms are not written. Only in SerfMemberSlices."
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
                version:
                  description: "The image tag of an agent of this SerfCluster. Only\
                    \ in SerfMemberSlices."
                  type: "string"
                zone:
                  description: "The member's zone: the node's label topology.kubernetes.io/zone,\
                    \ or else the member's tag of that name, or its tag zone. Only\
                    \ in SerfMemberSlices."
                  type: "string"
              required:
              - "address"
              - "name"
              - "status"
              type: "object"
            maxItems: 100
            type: "array"
            x-kubernetes-list-map-keys:
            - "name"
            x-kubernetes-list-type: "map"
        type: "object"
    served: true
    storage: true
