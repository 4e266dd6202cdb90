# Generated from the Java types in crds: see CrdManifestsTest.
apiVersion: "apiextensions.k8s.io/v1"
kind: "CustomResourceDefinition"
metadata:
  labels:
    app.kubernetes.io/part-of: "kserf"
  name: "serfevents.kserf.io"
spec:
  conversion:
    strategy: "None"
  group: "kserf.io"
  names:
    kind: "SerfEvent"
    categories:
    - "kserf"
    listKind: "SerfEventList"
    plural: "serfevents"
    shortNames:
    - "sev"
    singular: "serfevent"
  scope: "Namespaced"
  versions:
  - additionalPrinterColumns:
    - jsonPath: ".spec.clusterRef.name"
      name: "Cluster"
      type: "string"
    - jsonPath: ".spec.name"
      name: "Event"
      type: "string"
    - jsonPath: ".status.conditions[?(@.type==\"Ready\")].status"
      name: "Ready"
      type: "string"
    - jsonPath: ".status.conditions[?(@.type==\"Ready\")].reason"
      name: "Reason"
      type: "string"
    - jsonPath: ".status.handlers.summary"
      name: "Accepted"
      type: "string"
    - jsonPath: ".metadata.creationTimestamp"
      name: "Age"
      type: "date"
    - jsonPath: ".status.phase"
      name: "Phase"
      priority: 1
      type: "string"
    - jsonPath: ".status.sentBy"
      name: "Sent By"
      priority: 1
      type: "string"
    - jsonPath: ".status.lamportTime"
      name: "Lamport Time"
      priority: 1
      type: "integer"
    - jsonPath: ".status.attempts"
      name: "Attempts"
      priority: 1
      type: "integer"
    name: "v1alpha1"
    schema:
      openAPIV3Schema:
        description: "One user event. In the namespace of its SerfCluster it is gossiped,\
          \ and reaches the members and the SerfHandlers of all namespaces. In another\
          \ namespace it reaches only the SerfHandlers of that namespace. Its spec\
          \ cannot change: to send the event again, create another SerfEvent. The\
          \ events of a namespace are sent in the order of their creation, but an\
          \ event that waits for its payload or for a receiver delays only events\
          \ of the same name."
        properties:
          spec:
            description: "The desired state."
            properties:
              clusterRef:
                description: "The cluster that the event goes to."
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
              coalesce:
                default: false
                description: "Whether handlers may skip this event if a newer event\
                  \ of the same name arrives within seconds. Default: false."
                type: "boolean"
              expireAfter:
                default: "5m"
                description: "How long after its creation the event may still be sent\
                  \ and reach pods, at most 24h. After that time it fails. Default:\
                  \ 5m."
                maxLength: 16
                type: "string"
                x-kubernetes-validations:
                - message: "expireAfter takes a duration such as 30s, 5m or 1h, more\
                    \ than 0s, at most 24h"
                  rule: "self.matches('^([0-9]{1,5}([.][0-9]{1,5})?(ms|s|m|h))+$')\
                    \ && duration(self) > duration('0s') && duration(self) <= duration('24h')"
              memberSelector:
                default: {}
                description: "Which members, and the pods on their nodes, get the\
                  \ event. If empty, all members get it. An event with a memberSelector\
                  \ is sent as a query: each matching member acknowledges it, and\
                  \ gets it again if it does not. Members that run HashiCorp's serf\
                  \ see a query of this name."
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
              name:
                description: "The user event's name, as handlers see it."
                maxLength: 512
                minLength: 1
                type: "string"
              payload:
                description: "The payload as text, of at most 16 KiB. In the namespace\
                  \ of the SerfCluster, the event is gossiped, and its name and payload\
                  \ may have 512 bytes together."
                maxLength: 262144
                type: "string"
              payloadBase64:
                description: "The payload in base64, for binary data."
                maxLength: 262144
                type: "string"
                x-kubernetes-validations:
                - message: "payloadBase64 must be base64 with padding and without\
                    \ line breaks, as base64 -w0 FILE prints it"
                  rule: "self.matches('^([A-Za-z0-9+/]{4})*([A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?$')"
              payloadFrom:
                description: "A ConfigMap or Secret that holds the payload. It is\
                  \ read when the event is sent."
                properties:
                  configMapKeyRef:
                    description: "A key of a ConfigMap in the same namespace."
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
                  secretKeyRef:
                    description: "A key of a Secret in the same namespace. Every member\
                      \ of the cluster can read the payload, and so can its handlers."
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
                type: "object"
                x-kubernetes-validations:
                - message: "payloadFrom needs one of configMapKeyRef and secretKeyRef,\
                    \ and not both"
                  rule: "has(self.configMapKeyRef) != has(self.secretKeyRef)"
              ttlAfterFinished:
                description: "How long to keep this object after the event was sent\
                  \ or has failed, such as 30s, 10m or 1h30m. If not set, the object\
                  \ is kept. Do not set it if Flux or Argo CD applies the object,\
                  \ because they would recreate it and send the event again."
                maxLength: 16
                type: "string"
                x-kubernetes-validations:
                - message: "ttlAfterFinished takes a duration such as 30s, 10m or\
                    \ 1h30m"
                  rule: "self.matches('^([0-9]{1,5}([.][0-9]{1,5})?(ms|s|m|h))+$')"
            required:
            - "clusterRef"
            - "name"
            type: "object"
            x-kubernetes-validations:
            - message: "a SerfEvent is sent once, so its spec cannot change: create\
                \ another SerfEvent"
              rule: "self == oldSelf"
            - message: "payload, payloadBase64 and payloadFrom exclude each other:\
                \ set one of them"
              rule: "[has(self.payload), has(self.payloadBase64), has(self.payloadFrom)].filter(given,\
                \ given).size() <= 1"
            - message: "an event in the namespace of its SerfCluster is gossiped,\
                \ so its name and payload may have 512 bytes together, and an event\
                \ in another namespace may have a payload of 16384 bytes: shorten\
                \ the payload, or send a version or a URL instead"
              rule: "has(self.clusterRef.__namespace__) ? (has(self.payload) ? bytes(self.payload).size()\
                \ : 0) + (has(self.payloadBase64) ? size(self.payloadBase64) / 4 *\
                \ 3 - (self.payloadBase64.endsWith('==') ? 2 : self.payloadBase64.endsWith('=')\
                \ ? 1 : 0) : 0) <= 16384 : bytes(self.name).size() + (has(self.payload)\
                \ ? bytes(self.payload).size() : 0) + (has(self.payloadBase64) ? size(self.payloadBase64)\
                \ / 4 * 3 - (self.payloadBase64.endsWith('==') ? 2 : self.payloadBase64.endsWith('=')\
                \ ? 1 : 0) : 0) <= 512"
            - message: "name and memberSelector may have 1024 bytes together: name\
                \ members by a tag and not one by one"
              rule: "bytes(self.name).size() + (has(self.memberSelector) && has(self.memberSelector.names)\
                \ ? self.memberSelector.names.map(node, bytes(node).size() + 1).sum()\
                \ : 0) + (has(self.memberSelector) && has(self.memberSelector.tags)\
                \ ? self.memberSelector.tags.map(tag, bytes(tag).size() + bytes(self.memberSelector.tags[tag]).size()).sum()\
                \ : 0) <= 1024"
            - message: "a gossiped event with its memberSelector may have 1024 bytes,\
                \ since it travels as a query: name members by a tag and not one by\
                \ one"
              rule: "has(self.clusterRef.__namespace__) || !has(self.memberSelector)\
                \ || (!has(self.memberSelector.tags) && !has(self.memberSelector.names))\
                \ || bytes(self.name).size() + (has(self.payload) ? bytes(self.payload).size()\
                \ : 0) + (has(self.payloadBase64) ? size(self.payloadBase64) / 4 *\
                \ 3 - (self.payloadBase64.endsWith('==') ? 2 : self.payloadBase64.endsWith('=')\
                \ ? 1 : 0) : 0) + (has(self.memberSelector) && has(self.memberSelector.names)\
                \ ? self.memberSelector.names.map(node, bytes(node).size() + 1).sum()\
                \ : 0) + (has(self.memberSelector) && has(self.memberSelector.tags)\
                \ ? self.memberSelector.tags.map(tag, bytes(tag).size() + bytes(self.memberSelector.tags[tag]).size()).sum()\
                \ : 0) <= 1024"
            - message: "an event with a memberSelector travels as a query, and names\
                \ that begin with _serf_ are Serf's own: choose another name"
              rule: "!self.name.startsWith('_serf_') || !has(self.memberSelector)\
                \ || (!has(self.memberSelector.tags) && !has(self.memberSelector.names))"
          status:
            default:
              observedGeneration: -1
            description: "The current state, written by the operator."
            properties:
              acknowledged:
                description: "With a memberSelector: how many members have acknowledged\
                  \ the event."
                format: "int32"
                type: "integer"
              attempts:
                description: "How many times an operator has started to send the event.\
                  \ It starts again after a crash, or if the agent's answer was lost;\
                  \ handlers may then get the event more than once."
                format: "int32"
                type: "integer"
              conditions:
                description: "Ready: the event was sent, and no handler has failed.\
                  \ Delivered: the event was meant for at least one pod or script,\
                  \ and all have accepted it. Reconciling: the operator is still working\
                  \ or waiting. Stalled: the operator cannot finish until you change\
                  \ something."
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
              expected:
                description: "With a memberSelector: how many alive members matched\
                  \ it when the event was sent, as the sending member saw it."
                format: "int32"
                type: "integer"
              handlers:
                description: "Which pods and scripts have accepted the event. Omitted\
                  \ if no handler is registered for it."
                properties:
                  accepted:
                    description: "How many receivers have accepted the message: pods\
                      \ with a 2xx response, scripts with exit code 0."
                    format: "int32"
                    type: "integer"
                  expected:
                    description: "How many receivers the message is meant for: the\
                      \ pods that were selected and ready when it was sent and still\
                      \ exist, and for an event the agents that run a script for it."
                    format: "int32"
                    type: "integer"
                  failures:
                    description: "Up to 20 receivers that have failed, or that the\
                      \ message cannot reach at present."
                    items:
                      properties:
                        handler:
                          description: "The SerfHandler in the namespace of the pod.\
                            \ Omitted for a script."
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
                          description: "The pod as NAMESPACE/NAME. Omitted for a script."
                          type: "string"
                      type: "object"
                    maxItems: 20
                    type: "array"
                    x-kubernetes-list-type: "atomic"
                  notReady:
                    description: "How many selected pods were not ready when the message\
                      \ was sent. They do not count as expected."
                    format: "int32"
                    type: "integer"
                  summary:
                    description: "The numbers of accepted and expected receivers,\
                      \ such as 11/12."
                    type: "string"
                type: "object"
              lamportTime:
                description: "The event's Lamport time, if the agent reported it."
                format: "int64"
                type: "integer"
              observedGeneration:
                description: "The generation of the spec that this status reflects."
                format: "int64"
                type: "integer"
              phase:
                description: "Omitted at first: most messages get only their final\
                  \ phase. Pending: waiting to be sent, see the Ready condition. Sending:\
                  \ gossiped, and the selected members have not all acknowledged it.\
                  \ Delivering: sent, and responses may still arrive. Delivered: the\
                  \ condition Delivered is true. Broadcast: gossiped, and no pod or\
                  \ script has confirmed it. Failed: not sent, or not accepted by\
                  \ all pods and scripts. Skipped: restored from a backup, and not\
                  \ sent again."
                enum:
                - "Broadcast"
                - "Delivered"
                - "Delivering"
                - "Failed"
                - "Pending"
                - "Sending"
                - "Skipped"
                type: "string"
              sendTime:
                description: "When that member accepted the event."
                format: "date-time"
                pattern: "^[-0-9]+T[:0-9]+([.][0-9]{1,9})?(Z|[-+](0[0-9]|1[0-4]):[0-5][0-9])$"
                type: "string"
              sentBy:
                description: "The member that the event was sent from."
                type: "string"
              unacknowledged:
                description: "With a memberSelector: up to 50 members that have not\
                  \ acknowledged the event."
                items:
                  type: "string"
                maxItems: 50
                type: "array"
                x-kubernetes-list-type: "atomic"
            type: "object"
        required:
        - "spec"
        type: "object"
    selectableFields:
    - jsonPath: ".spec.clusterRef.name"
    - jsonPath: ".spec.name"
    - jsonPath: ".spec.ttlAfterFinished"
    - jsonPath: ".status.phase"
    served: true
    storage: true
    subresources:
      status: {}
