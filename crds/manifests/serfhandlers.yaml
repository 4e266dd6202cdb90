# Generated from the Java types in crds: see CrdManifestsTest.
apiVersion: "apiextensions.k8s.io/v1"
kind: "CustomResourceDefinition"
metadata:
  labels:
    app.kubernetes.io/part-of: "kserf"
  name: "serfhandlers.kserf.io"
spec:
  conversion:
    strategy: "None"
  group: "kserf.io"
  names:
    kind: "SerfHandler"
    categories:
    - "kserf"
    listKind: "SerfHandlerList"
    plural: "serfhandlers"
    shortNames:
    - "shd"
    singular: "serfhandler"
  scope: "Namespaced"
  versions:
  - additionalPrinterColumns:
    - jsonPath: ".spec.clusterRef.name"
      name: "Cluster"
      type: "string"
    - jsonPath: ".status.conditions[?(@.type==\"Ready\")].status"
      name: "Ready"
      type: "string"
    - jsonPath: ".status.conditions[?(@.type==\"Ready\")].reason"
      name: "Reason"
      type: "string"
    - jsonPath: ".status.pods.reachable"
      name: "Pods"
      type: "integer"
    - jsonPath: ".status.config.results.summary"
      name: "Announced"
      type: "string"
    - jsonPath: ".metadata.creationTimestamp"
      name: "Age"
      type: "date"
    - jsonPath: ".status.config.version"
      name: "Version"
      priority: 1
      type: "string"
    name: "v1alpha1"
    schema:
      openAPIV3Schema:
        description: "Delivers the events and queries of a cluster to pods, and calls\
          \ them when a ConfigMap changes. The agent on each node sends an HTTP POST\
          \ with a CloudEvent to the selected ready pods on that node. The body of\
          \ a pod's response to a query is its answer."
        properties:
          spec:
            description: "The desired state."
            properties:
              clusterRef:
                description: "The cluster whose events are delivered."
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
              configMaps:
                description: "The names of ConfigMaps in this namespace that the pods\
                  \ mount as volumes. When one changes, the operator makes the kubelets\
                  \ refresh the volumes, and then calls the pods. Kubernetes does\
                  \ not report when a file has arrived, so the call is repeated at\
                  \ growing intervals."
                items:
                  maxLength: 253
                  type: "string"
                maxItems: 4
                minItems: 1
                type: "array"
                x-kubernetes-list-type: "atomic"
                x-kubernetes-validations:
                - message: "each element of configMaps is the name of a ConfigMap,\
                    \ without a namespace"
                  rule: "self.all(name, name.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$'))"
              events:
                description: "The events and queries to deliver."
                items:
                  properties:
                    name:
                      description: "The name of the user event or query, without a\
                        \ comma. If not set, all names match."
                      maxLength: 122
                      pattern: "^[^,]+$"
                      type: "string"
                    type:
                      description: "The type: a user event, a query, or a change of\
                        \ a member."
                      enum:
                      - "MemberFailed"
                      - "MemberJoin"
                      - "MemberLeave"
                      - "MemberReap"
                      - "MemberUpdate"
                      - "Query"
                      - "User"
                      type: "string"
                  required:
                  - "type"
                  type: "object"
                  x-kubernetes-validations:
                  - message: "only the types User and Query have a name"
                    rule: "!has(self.name) || self.type in ['User', 'Query']"
                maxItems: 16
                minItems: 1
                type: "array"
                x-kubernetes-list-type: "atomic"
                x-kubernetes-validations:
                - message: "the names in events may have 1024 bytes together: omit\
                    \ the name to receive all events of a type"
                  rule: "self.map(event, has(event.name) ? bytes(event.name).size()\
                    \ : 0).sum() <= 1024"
              http:
                description: "The request that each pod receives."
                properties:
                  path:
                    default: "/"
                    description: "The path of the request, with an optional query\
                      \ string. Default: /."
                    maxLength: 256
                    type: "string"
                    x-kubernetes-validations:
                    - message: "http.path starts with a slash, such as /-/reload,\
                        \ and characters that are not allowed in a URL must be percent-encoded"
                      rule: "self.matches('^/([-A-Za-z0-9._~!$&()*+,;=:@/?]|%[0-9A-Fa-f]{2})*$')"
                  port:
                    anyOf:
                    - type: "integer"
                    - type: "string"
                    description: "The port of the pods: the name of a container port,\
                      \ or a number."
                    x-kubernetes-int-or-string: true
                    x-kubernetes-validations:
                    - message: "http.port takes a number from 1 to 65535, or the name\
                        \ of a container port: write a number without quotes"
                      rule: "type(self) == int ? self >= 1 && self <= 65535 : size(self)\
                        \ <= 15 && self.matches('[a-z]')"
                  signingSecretRef:
                    description: "A Secret in this namespace whose key hmac, of 32\
                      \ to 512 bytes, signs every request as the Standard Webhooks\
                      \ specification defines. Requests are not signed if it is not\
                      \ set."
                    properties:
                      name:
                        description: "The name of the Secret. A SerfHandler reads\
                          \ it from its own namespace, and other kinds from the namespace\
                          \ of the SerfCluster."
                        maxLength: 253
                        minLength: 1
                        type: "string"
                    required:
                    - "name"
                    type: "object"
                  timeout:
                    default: "10s"
                    description: "How long a pod may take for one event, including\
                      \ retries, at most 5m. Later events for the same pod wait in\
                      \ the meantime. Default: 10s."
                    maxLength: 16
                    type: "string"
                    x-kubernetes-validations:
                    - message: "http.timeout takes a duration such as 10s or 2m, more\
                        \ than 0s, at most 5m"
                      rule: "self.matches('^([0-9]{1,5}([.][0-9]{1,5})?(ms|s|m|h))+$')\
                        \ && duration(self) > duration('0s') && duration(self) <=\
                        \ duration('5m')"
                required:
                - "port"
                type: "object"
              podSelector:
                description: "Selects the pods in this namespace that receive the\
                  \ events while they are ready. An empty selector selects all pods."
                properties:
                  matchExpressions:
                    description: "Further requirements on an object's labels; all\
                      \ must hold."
                    items:
                      properties:
                        key:
                          description: "The label's key."
                          maxLength: 317
                          minLength: 1
                          type: "string"
                        operator:
                          description: "The operator, as in Kubernetes label selectors."
                          enum:
                          - "DoesNotExist"
                          - "Exists"
                          - "In"
                          - "NotIn"
                          type: "string"
                        values:
                          description: "Values for In and NotIn."
                          items:
                            maxLength: 63
                            type: "string"
                          maxItems: 64
                          type: "array"
                          x-kubernetes-list-type: "atomic"
                      required:
                      - "key"
                      - "operator"
                      type: "object"
                      x-kubernetes-validations:
                      - message: "operators In and NotIn need values, Exists and DoesNotExist\
                          \ take none"
                        rule: "self.operator in ['In', 'NotIn'] ? has(self.values)\
                          \ && size(self.values) > 0 : !has(self.values) || size(self.values)\
                          \ == 0"
                      - message: "this label is not valid: keys are like topology.kubernetes.io/zone,\
                          \ and values have letters, digits, '-', '_' and '.'"
                        rule: "self.key.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')\
                          \ && (!has(self.values) || self.values.all(value, value.matches('^([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)?$')))"
                    maxItems: 16
                    type: "array"
                    x-kubernetes-list-type: "atomic"
                  matchLabels:
                    additionalProperties:
                      maxLength: 63
                      type: "string"
                    description: "Labels that an object must have, with these values."
                    maxProperties: 32
                    type: "object"
                    x-kubernetes-validations:
                    - message: "this label is not valid: keys are like topology.kubernetes.io/zone,\
                        \ and values have letters, digits, '-', '_' and '.'"
                      rule: "self.all(key, key.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')\
                        \ && self[key].matches('^([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)?$'))"
                type: "object"
                x-kubernetes-validations:
                - message: "the expressions of podSelector may have 64 values together:\
                    \ give the pods a common label"
                  rule: "!has(self.matchExpressions) || self.matchExpressions.map(term,\
                    \ has(term.values) ? size(term.values) : 0).sum() <= 64"
            required:
            - "clusterRef"
            - "http"
            - "podSelector"
            type: "object"
            x-kubernetes-validations:
            - message: "a SerfHandler needs events, configMaps or both"
              rule: "has(self.events) || has(self.configMaps)"
          status:
            default:
              observedGeneration: -1
            description: "The current state, written by the operator."
            properties:
              conditions:
                description: "Ready: the agents can deliver to all selected pods that\
                  \ are ready, and no pod has failed its latest request. ConfigAnnounced:\
                  \ all ready pods have accepted a call since the last change of spec.configMaps.\
                  \ ConfigRefreshable: the ConfigMaps exist, the pods mount them as\
                  \ whole volumes, and the operator may make the kubelets refresh\
                  \ them. Reconciling: the operator is still working or waiting. Stalled:\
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
              config:
                description: "The announcement of spec.configMaps to the pods."
                properties:
                  announceTime:
                    description: "Every selected pod has accepted a call since this\
                      \ time. Omitted until all have."
                    format: "date-time"
                    pattern: "^[-0-9]+T[:0-9]+([.][0-9]{1,9})?(Z|[-+](0[0-9]|1[0-4]):[0-5][0-9])$"
                    type: "string"
                  changeTime:
                    description: "When the operator first saw this version."
                    format: "date-time"
                    pattern: "^[-0-9]+T[:0-9]+([.][0-9]{1,9})?(Z|[-+](0[0-9]|1[0-4]):[0-5][0-9])$"
                    type: "string"
                  results:
                    description: "The results of the latest call to each pod. A pod\
                      \ may have accepted a call before its kubelet wrote the files."
                    properties:
                      accepted:
                        description: "How many receivers have accepted the message:\
                          \ pods with a 2xx response, scripts with exit code 0."
                        format: "int32"
                        type: "integer"
                      expected:
                        description: "How many receivers the message is meant for:\
                          \ the pods that were selected and ready when it was sent\
                          \ and still exist, and for an event the agents that run\
                          \ a script for it."
                        format: "int32"
                        type: "integer"
                      failures:
                        description: "Up to 20 receivers that have failed, or that\
                          \ the message cannot reach at present."
                        items:
                          properties:
                            handler:
                              description: "The SerfHandler in the namespace of the\
                                \ pod. Omitted for a script."
                              type: "string"
                            httpStatus:
                              description: "The status code of the pod's last response,\
                                \ if it responded."
                              format: "int32"
                              type: "integer"
                            message:
                              description: "What went wrong, and what to check."
                              type: "string"
                            node:
                              description: "The node of the pod or script."
                              type: "string"
                            pod:
                              description: "The pod as NAMESPACE/NAME. Omitted for\
                                \ a script."
                              type: "string"
                          type: "object"
                        maxItems: 20
                        type: "array"
                        x-kubernetes-list-type: "atomic"
                      notReady:
                        description: "How many selected pods were not ready when the\
                          \ message was sent. They do not count as expected."
                        format: "int32"
                        type: "integer"
                      summary:
                        description: "The numbers of accepted and expected receivers,\
                          \ such as 11/12."
                        type: "string"
                    type: "object"
                  version:
                    description: "The existing ConfigMaps as NAME@RESOURCE_VERSION,\
                      \ separated by commas."
                    type: "string"
                type: "object"
              observedGeneration:
                description: "The generation of the spec that this status reflects."
                format: "int64"
                type: "integer"
              pods:
                description: "The number of pods."
                properties:
                  failing:
                    description: "Ready pods that have failed their latest request."
                    format: "int32"
                    type: "integer"
                  reachable:
                    description: "Ready pods to which the agent on their node can\
                      \ deliver."
                    format: "int32"
                    type: "integer"
                  ready:
                    description: "Selected pods that are ready."
                    format: "int32"
                    type: "integer"
                  selected:
                    description: "Pods that match the selector, and have neither finished\
                      \ nor been deleted."
                    format: "int32"
                    type: "integer"
                type: "object"
            type: "object"
        required:
        - "spec"
        type: "object"
    selectableFields:
    - jsonPath: ".spec.clusterRef.name"
    served: true
    storage: true
    subresources:
      status: {}
