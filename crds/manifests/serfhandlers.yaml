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
    - jsonPath: ".status.reload.summary"
      name: "Reloaded"
      type: "string"
    - jsonPath: ".metadata.creationTimestamp"
      name: "Age"
      type: "date"
    - jsonPath: ".status.reload.configMapVersions"
      name: "Version"
      priority: 1
      type: "string"
    name: "v1alpha1"
    schema:
      openAPIV3Schema:
        description: "Delivers the events and queries of a cluster to pods, and reloads\
          \ them when a ConfigMap or Secret has changed. The agent on each node sends\
          \ an HTTP POST with a CloudEvent to the selected ready pods on that node.\
          \ The body of a pod's response to a query is its answer."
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
                description: "The request with which each pod receives the events."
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
                description: "Selects the pods in this namespace that are reloaded,\
                  \ and that receive the events while they are ready. An empty selector\
                  \ selects all pods."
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
              reload:
                description: "Tells each pod once to reload when the kubelet has changed\
                  \ its files. The SerfCluster needs spec.reloader.enabled."
                properties:
                  configMaps:
                    description: "The names of ConfigMaps in this namespace that the\
                      \ pods mount as volumes, or in projected volumes."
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
                  http:
                    description: "Reloads a pod with an HTTP request."
                    properties:
                      body:
                        default: "CloudEvent"
                        description: "CloudEvent sends an event of the type io.kserf.reload,\
                          \ and Empty sends nothing. A GET request never has a body.\
                          \ Default: CloudEvent."
                        enum:
                        - "CloudEvent"
                        - "Empty"
                        type: "string"
                      header:
                        description: "A header whose value comes from a Secret, such\
                          \ as Authorization."
                        properties:
                          name:
                            description: "The name of the header."
                            maxLength: 64
                            pattern: "^[A-Za-z0-9_-]+$"
                            type: "string"
                          secretKeyRef:
                            description: "The key of a Secret in this namespace that\
                              \ holds the whole value, such as Bearer TOKEN."
                            properties:
                              key:
                                description: "Key in its data."
                                maxLength: 253
                                minLength: 1
                                type: "string"
                              name:
                                description: "Name of the object."
                                maxLength: 253
                                minLength: 1
                                type: "string"
                            required:
                            - "key"
                            - "name"
                            type: "object"
                        required:
                        - "name"
                        - "secretKeyRef"
                        type: "object"
                      method:
                        default: "POST"
                        description: "The method of the request. Default: POST."
                        enum:
                        - "GET"
                        - "PATCH"
                        - "POST"
                        - "PUT"
                        type: "string"
                      path:
                        default: "/"
                        description: "The path of the request, with an optional query\
                          \ string. Default: /."
                        maxLength: 256
                        type: "string"
                        x-kubernetes-validations:
                        - message: "http.path starts with a slash, such as /-/reload,\
                            \ and characters that are not allowed in a URL must be\
                            \ percent-encoded"
                          rule: "self.matches('^/([-A-Za-z0-9._~!$&()*+,;=:@/?]|%[0-9A-Fa-f]{2})*$')"
                      port:
                        anyOf:
                        - type: "integer"
                        - type: "string"
                        description: "The port of the pods: the name of a container\
                          \ port, or a number."
                        x-kubernetes-int-or-string: true
                        x-kubernetes-validations:
                        - message: "http.port takes a number from 1 to 65535, or the\
                            \ name of a container port: write a number without quotes"
                          rule: "type(self) == int ? self >= 1 && self <= 65535 :\
                            \ size(self) <= 15 && self.matches('[a-z]')"
                      timeout:
                        default: "10s"
                        description: "How long a pod may take to answer, at most 1m.\
                          \ Default: 10s."
                        maxLength: 16
                        type: "string"
                        x-kubernetes-validations:
                        - message: "reload.http.timeout takes a duration such as 10s,\
                            \ more than 0s, at most 1m"
                          rule: "self.matches('^([0-9]{1,5}([.][0-9]{1,5})?(ms|s|m|h))+$')\
                            \ && duration(self) >= duration('1ms') && duration(self)\
                            \ <= duration('1m')"
                      tls:
                        description: "If set, the request uses HTTPS."
                        properties:
                          caSecretKeyRef:
                            description: "The key of a Secret in this namespace that\
                              \ holds the trusted authorities as PEM. Default: the\
                              \ public authorities."
                            properties:
                              key:
                                description: "Key in its data."
                                maxLength: 253
                                minLength: 1
                                type: "string"
                              name:
                                description: "Name of the object."
                                maxLength: 253
                                minLength: 1
                                type: "string"
                            required:
                            - "key"
                            - "name"
                            type: "object"
                          insecureSkipVerify:
                            default: false
                            description: "If true, any certificate is accepted, even\
                              \ an expired one that the reload is meant to replace.\
                              \ The request does not leave the node. Default: false."
                            type: "boolean"
                          serverName:
                            description: "The name that the certificate must have.\
                              \ Default: the pod's IP address."
                            maxLength: 253
                            pattern: "^[A-Za-z0-9.-]+$"
                            type: "string"
                        type: "object"
                    required:
                    - "port"
                    type: "object"
                  minReadyTime:
                    default: "500ms"
                    description: "How long the first pod must keep running and stay\
                      \ ready after its reload, before the other pods are told. Raise\
                      \ it if an invalid file takes longer to show. Default: 500ms."
                    maxLength: 16
                    type: "string"
                    x-kubernetes-validations:
                    - message: "minReadyTime takes a duration such as 500ms or 30s,\
                        \ at most 1h"
                      rule: "self.matches('^([0-9]{1,5}([.][0-9]{1,5})?(ms|s|m|h))+$')\
                        \ && duration(self) <= duration('1h')"
                  secrets:
                    description: "The names of Secrets in this namespace that the\
                      \ pods mount. The operator does not watch Secrets, so a change\
                      \ takes effect when the first kubelet has written it, usually\
                      \ within 90 s."
                    items:
                      maxLength: 253
                      type: "string"
                    maxItems: 4
                    minItems: 1
                    type: "array"
                    x-kubernetes-list-type: "atomic"
                    x-kubernetes-validations:
                    - message: "each element of secrets is the name of a Secret, without\
                        \ a namespace"
                      rule: "self.all(name, name.matches('^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$'))"
                  signal:
                    description: "Reloads a pod with a signal. The SerfCluster needs\
                      \ spec.reloader.signals."
                    properties:
                      container:
                        description: "The container of the process. Default: the containers\
                          \ that mount the files."
                        maxLength: 63
                        minLength: 1
                        type: "string"
                      name:
                        description: "The signal. There is no default, because the\
                          \ signal that reloads one server stops another."
                        enum:
                        - "SIGHUP"
                        - "SIGUSR1"
                        - "SIGUSR2"
                        type: "string"
                      program:
                        description: "The name of the process, as ps -o comm shows\
                          \ it. The oldest such process gets the signal. Default:\
                          \ the container's first process."
                        maxLength: 63
                        minLength: 1
                        type: "string"
                    required:
                    - "name"
                    type: "object"
                    x-kubernetes-validations:
                    - message: "signal needs container, program or both"
                      rule: "has(self.container) || has(self.program)"
                type: "object"
                x-kubernetes-validations:
                - message: "reload needs configMaps, secrets or both"
                  rule: "has(self.configMaps) || has(self.secrets)"
                - message: "reload needs either http or signal"
                  rule: "has(self.http) != has(self.signal)"
            required:
            - "clusterRef"
            - "podSelector"
            type: "object"
            x-kubernetes-validations:
            - message: "a SerfHandler needs events, reload or both"
              rule: "has(self.events) || has(self.reload)"
            - message: "events and http need each other; the request for a reload\
                \ is in reload.http"
              rule: "has(self.events) == has(self.http)"
          status:
            default:
              observedGeneration: -1
            description: "The current state, written by the operator."
            properties:
              conditions:
                description: "Ready: the agents can deliver to all selected pods that\
                  \ are ready, no pod has failed its latest event, and nothing prevents\
                  \ reloads. Reloaded: no pod waits for a known change, and all pods\
                  \ have started with their files or were told to reload them. Reconciling:\
                  \ the operator is still working or waiting. Stalled: the operator\
                  \ cannot finish until you change something."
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
              observedGeneration:
                description: "The generation of the spec that this status reflects."
                format: "int64"
                type: "integer"
              pods:
                description: "The number of pods that receive events."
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
              reload:
                description: "The progress of spec.reload."
                properties:
                  changeTime:
                    description: "When the latest known change was made. A changed\
                      \ Secret is known once it has reached a pod."
                    format: "date-time"
                    pattern: "^[-0-9]+T[:0-9]+([.][0-9]{1,9})?(Z|[-+](0[0-9]|1[0-4]):[0-5][0-9])$"
                    type: "string"
                  configMapVersions:
                    description: "The ConfigMaps that this status reflects, as NAME@RESOURCE_VERSION,\
                      \ separated by commas."
                    type: "string"
                  pods:
                    description: "Up to 50 pods. Those that need attention come first."
                    items:
                      properties:
                        message:
                          description: "The reason for the state."
                          type: "string"
                        name:
                          description: "The name of the pod."
                          type: "string"
                        state:
                          description: "Failed: the pod has refused, or has not survived\
                            \ going first. Verifying: the pod has gone first. Unknown:\
                            \ its volumes cannot be seen. Pending: it has new files,\
                            \ and was not told yet. WaitingForFiles: its kubelet has\
                            \ not written the latest change. FilesUnchanged: nor has\
                            \ it within two minutes, although the node is ready. Accepted\
                            \ and Signalled: the pod was told, which does not prove\
                            \ that it uses the files. StartedWithFiles: it needs no\
                            \ reload."
                          enum:
                          - "Accepted"
                          - "Failed"
                          - "FilesUnchanged"
                          - "Pending"
                          - "Signalled"
                          - "StartedWithFiles"
                          - "Unknown"
                          - "Verifying"
                          - "WaitingForFiles"
                          type: "string"
                      type: "object"
                    maxItems: 50
                    type: "array"
                    x-kubernetes-list-type: "atomic"
                  summary:
                    description: "The pods in the states Accepted, Signalled, StartedWithFiles\
                      \ and FilesUnchanged, out of all started pods, such as 4/5."
                    type: "string"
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
