# Generated from the Java types in crds: see CrdManifestsTest.
apiVersion: "apiextensions.k8s.io/v1"
kind: "CustomResourceDefinition"
metadata:
  labels:
    app.kubernetes.io/part-of: "kserf"
  name: "serfservices.kserf.io"
spec:
  conversion:
    strategy: "None"
  group: "kserf.io"
  names:
    kind: "SerfService"
    categories:
    - "kserf"
    listKind: "SerfServiceList"
    plural: "serfservices"
    shortNames:
    - "ssvc"
    singular: "serfservice"
  scope: "Namespaced"
  versions:
  - additionalPrinterColumns:
    - jsonPath: ".spec.clusterRef.name"
      name: "Cluster"
      type: "string"
    - jsonPath: ".status.serviceName"
      name: "Service"
      type: "string"
    - jsonPath: ".status.conditions[?(@.type==\"Ready\")].status"
      name: "Ready"
      type: "string"
    - jsonPath: ".status.endpoints.ready"
      name: "Endpoints"
      type: "integer"
    - jsonPath: ".status.conditions[?(@.type==\"Ready\")].reason"
      name: "Reason"
      type: "string"
    - jsonPath: ".metadata.creationTimestamp"
      name: "Age"
      type: "date"
    - jsonPath: ".status.endpoints.leaving"
      name: "Leaving"
      priority: 1
      type: "integer"
    - jsonPath: ".status.endpoints.unusable"
      name: "Unusable"
      priority: 1
      type: "integer"
    name: "v1alpha1"
    schema:
      openAPIV3Schema:
        description: "Makes members of a cluster the endpoints of a Service: those\
          \ that are alive and match a selector, on nodes of this Kubernetes cluster\
          \ and on machines outside it."
        properties:
          spec:
            description: "The desired state."
            properties:
              clusterRef:
                description: "The cluster whose members are the endpoints."
                properties:
                  name:
                    description: "The name of the SerfCluster."
                    maxLength: 63
                    minLength: 1
                    type: "string"
                  namespace:
                    description: "The namespace of the SerfCluster. Default: the namespace\
                      \ of this object. A SerfCluster in another namespace must allow\
                      \ this namespace in its spec.allowedNamespaces or, for a SerfService,\
                      \ in its spec.allowedServiceNamespaces."
                    maxLength: 63
                    minLength: 1
                    type: "string"
                    x-kubernetes-validations:
                    - message: "clusterRef.namespace takes the name of a namespace,\
                        \ such as kserf-system"
                      rule: "self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')"
                required:
                - "name"
                type: "object"
              memberSelector:
                default: {}
                description: "Which members are endpoints while they are alive. If\
                  \ empty, all members are selected."
                properties:
                  names:
                    description: "Names of the selected members. In events and queries\
                      \ the list counts towards the size limit: use a tag instead\
                      \ of many names."
                    items:
                      maxLength: 128
                      minLength: 1
                      type: "string"
                    maxItems: 32
                    type: "array"
                    x-kubernetes-list-type: "set"
                  tags:
                    additionalProperties:
                      maxLength: 256
                      type: "string"
                    description: "Tags that a member must have. Each value is a regular\
                      \ expression in Go's syntax that must match the whole tag: prod\
                      \ does not match preprod."
                    maxProperties: 16
                    type: "object"
                    x-kubernetes-validations:
                    - message: "the name of a tag has 1 to 128 characters"
                      rule: "self.all(key, size(key) > 0 && size(key) <= 128)"
                    - message: "expressions for tags take no repetition counts: write\
                        \ aaa or a+ instead of a{3}"
                      rule: "self.all(key, !self[key].contains('{'))"
                type: "object"
              ports:
                description: "The ports of the Service. For an existing Service, use\
                  \ its port names and protocols."
                items:
                  properties:
                    name:
                      description: "The port's name."
                      maxLength: 63
                      minLength: 1
                      type: "string"
                      x-kubernetes-validations:
                      - message: "the name of a port has lower case letters, digits\
                          \ and '-'"
                        rule: "self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')"
                    port:
                      description: "The port of the Service, if the operator creates\
                        \ it, and of members that lack the tag portFromTag."
                      format: "int32"
                      maximum: 65535
                      minimum: 1
                      type: "integer"
                    portFromTag:
                      description: "Name of the tag that contains a member's own port.\
                        \ Members whose tag is not a port number do not become endpoints."
                      maxLength: 128
                      minLength: 1
                      type: "string"
                    protocol:
                      description: "The transport protocol. Default: TCP."
                      enum:
                      - "SCTP"
                      - "TCP"
                      - "UDP"
                      type: "string"
                  required:
                  - "name"
                  - "port"
                  type: "object"
                maxItems: 10
                minItems: 1
                type: "array"
                x-kubernetes-list-map-keys:
                - "name"
                x-kubernetes-list-type: "map"
                x-kubernetes-validations:
                - message: "two ports of a Service need different numbers or protocols:\
                    \ leave one out, or give it another port (portFromTag still leads\
                    \ to the port of each member)"
                  rule: "self.all(a, self.exists_one(b, a.port == b.port && (has(a.protocol)\
                    \ && a.protocol != 'TCP' ? has(b.protocol) && a.protocol == b.protocol\
                    \ : !has(b.protocol) || b.protocol == 'TCP')))"
              serviceName:
                description: "The name of the Service in this namespace. Defaults\
                  \ to the name of this object. If the Service does not exist, the\
                  \ operator creates it. An existing Service must have no selector:\
                  \ with one, Kubernetes would manage its endpoints."
                maxLength: 63
                type: "string"
                x-kubernetes-validations:
                - message: "serviceName names a Service: lower case letters, digits\
                    \ and '-', starting with a letter"
                  rule: "self.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')"
            required:
            - "clusterRef"
            - "ports"
            type: "object"
            x-kubernetes-validations:
            - message: "spec.serviceName cannot change: create another SerfService"
              rule: "(has(self.serviceName) ? self.serviceName : '') == (has(oldSelf.serviceName)\
                \ ? oldSelf.serviceName : '')"
          status:
            default:
              observedGeneration: -1
            description: "The current state, written by the operator."
            properties:
              conditions:
                description: "Ready: the Service has endpoints, and they are up to\
                  \ date. Reconciling: the operator is still working or waiting. Stalled:\
                  \ the operator cannot finish until you change something."
                items:
                  properties:
                    lastTransitionTime:
                      description: "When the status of the condition last changed."
                      format: "date-time"
                      pattern: "^[-0-9]+T[:0-9]+([.][0-9]{1,9})?(Z|[-+](0[0-9]|1[0-4]):[0-5][0-9])$"
                      type: "string"
                    message:
                      description: "A human-readable message that says what is wrong,\
                        \ where, and what to do."
                      maxLength: 32768
                      type: "string"
                    observedGeneration:
                      description: "The generation of the spec that this condition\
                        \ reflects."
                      format: "int64"
                      type: "integer"
                    reason:
                      description: "A CamelCase identifier for the reason of the status."
                      maxLength: 1024
                      type: "string"
                    status:
                      description: "True, False or Unknown."
                      enum:
                      - "False"
                      - "True"
                      - "Unknown"
                      type: "string"
                    type:
                      description: "Type of the condition, such as Ready."
                      maxLength: 316
                      type: "string"
                  required:
                  - "lastTransitionTime"
                  - "message"
                  - "reason"
                  - "status"
                  - "type"
                  type: "object"
                maxItems: 16
                type: "array"
                x-kubernetes-list-map-keys:
                - "type"
                x-kubernetes-list-type: "map"
              endpoints:
                description: "The number of matching members by endpoint state."
                properties:
                  leaving:
                    description: "Members that are leaving or whose node is drained:\
                      \ they keep their connections and get no new ones."
                    format: "int32"
                    type: "integer"
                  ready:
                    description: "Members that are alive and get new connections."
                    format: "int32"
                    type: "integer"
                  unusable:
                    description: "Members that cannot be endpoints, see the Ready\
                      \ condition."
                    format: "int32"
                    type: "integer"
                type: "object"
              observedGeneration:
                description: "The generation of the spec that this status reflects."
                format: "int64"
                type: "integer"
              serviceName:
                description: "Name of the Service."
                type: "string"
            type: "object"
        required:
        - "spec"
        type: "object"
        x-kubernetes-validations:
        - message: "the name of a SerfService is a label of its EndpointSlices: use\
            \ at most 63 characters"
          rule: "size(self.metadata.name) <= 63"
        - message: "without spec.serviceName the name of a SerfService also names\
            \ its Service: use lower case letters, digits and '-', starting with a\
            \ letter, or set spec.serviceName"
          rule: "has(self.spec.serviceName) || self.metadata.name.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')"
    selectableFields:
    - jsonPath: ".spec.clusterRef.name"
    - jsonPath: ".status.serviceName"
    served: true
    storage: true
    subresources:
      status: {}
