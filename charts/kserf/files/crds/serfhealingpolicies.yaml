# Generated from the Java types in crds: see CrdManifestsTest.
apiVersion: "apiextensions.k8s.io/v1"
kind: "CustomResourceDefinition"
metadata:
  labels:
    app.kubernetes.io/part-of: "kserf"
  name: "serfhealingpolicies.kserf.io"
spec:
  conversion:
    strategy: "None"
  group: "kserf.io"
  names:
    kind: "SerfHealingPolicy"
    listKind: "SerfHealingPolicyList"
    plural: "serfhealingpolicies"
    shortNames:
    - "shp"
    singular: "serfhealingpolicy"
  scope: "Cluster"
  versions:
  - additionalPrinterColumns:
    - jsonPath: ".spec.clusterRef.name"
      name: "Cluster"
      type: "string"
    - jsonPath: ".spec.mode"
      name: "Mode"
      type: "string"
    - jsonPath: ".status.conditions[?(@.type==\"Ready\")].status"
      name: "Ready"
      type: "string"
    - jsonPath: ".status.conditions[?(@.type==\"HealingAllowed\")].status"
      name: "Allowed"
      type: "string"
    - jsonPath: ".status.nodes.unhealthy"
      name: "Unhealthy"
      type: "integer"
    - jsonPath: ".status.nodes.healing"
      name: "Healing"
      type: "integer"
    - jsonPath: ".status.conditions[?(@.type==\"HealingAllowed\")].reason"
      name: "Reason"
      type: "string"
    - jsonPath: ".metadata.creationTimestamp"
      name: "Age"
      type: "date"
    - jsonPath: ".status.conditions[?(@.type==\"StormActive\")].status"
      name: "Storm"
      priority: 1
      type: "string"
    - jsonPath: ".status.nodes.limit"
      name: "Limit"
      priority: 1
      type: "integer"
    name: "v1alpha1"
    schema:
      openAPIV3Schema:
        description: "Defines what the operator does to a node that is down, on which\
          \ evidence, and within which limits. The operator creates a SerfHealing\
          \ for each such node, and undoes its steps when the node is back. Mode Enforce\
          \ needs extra permissions: kubectl apply -k deploy/healing."
        properties:
          spec:
            description: "The desired state."
            properties:
              announce:
                default:
                  delay: "1s"
                description: "The user event drain, which the cluster gets with the\
                  \ node's name when a selected node is cordoned, by this policy or\
                  \ by a user. When the node is schedulable again, the cluster gets\
                  \ undrain."
                properties:
                  delay:
                    default: "1s"
                    description: "How long the operator waits between the user event\
                      \ drain and the step cordon, so that handlers can react. Default:\
                      \ 1s."
                    maxLength: 18
                    type: "string"
                    x-kubernetes-validations:
                    - message: "announce.delay takes a duration such as 1s or 30s,\
                        \ at most 10m"
                      rule: "self.matches('^([0-9]{1,5}([.][0-9]{1,5})?(ms|s|m|h))+$')\
                        \ && duration(self) <= duration('10m')"
                type: "object"
              clusterRef:
                description: "The cluster whose agents observe the nodes."
                properties:
                  name:
                    description: "Name of the SerfCluster."
                    maxLength: 63
                    minLength: 1
                    type: "string"
                  namespace:
                    description: "The SerfCluster's namespace."
                    maxLength: 63
                    minLength: 1
                    type: "string"
                required:
                - "name"
                - "namespace"
                type: "object"
              evidence:
                default:
                  minObservers: 2
                  probePort: 10250
                  addressTags: []
                  rebootTimeout: "5m"
                description: "The evidence that a node is down. All of it must agree."
                properties:
                  addressTags:
                    description: "Member tags whose values are additional IP addresses\
                      \ of the node, such as on a storage network. The node is down\
                      \ only if probePort has answered at these addresses before,\
                      \ and is now silent at all of them. An overdue Lease is not\
                      \ enough."
                    items:
                      maxLength: 317
                      minLength: 1
                      type: "string"
                    maxItems: 4
                    type: "array"
                    x-kubernetes-list-type: "atomic"
                  minObservers:
                    default: 2
                    description: "How many other agents must report that the member\
                      \ has failed, at least one of them from another zone if there\
                      \ is one. The operator asks up to five agents, and none may\
                      \ disagree. Default: 2."
                    format: "int32"
                    maximum: 4
                    minimum: 1
                    type: "integer"
                  probePort:
                    default: 10250
                    description: "A TCP port of the node, by default the kubelet's.\
                      \ Other agents must get no answer from it, not even a refused\
                      \ connection. If it is 0, or has never answered before, the\
                      \ node's Lease must be overdue instead. Default: 10250."
                    format: "int32"
                    maximum: 65535
                    minimum: 0
                    type: "integer"
                  rebootTimeout:
                    default: "5m"
                    description: "How long a node may be silent after its agent has\
                      \ left the cluster, as it does when the machine shuts down.\
                      \ The same time applies to nodes without an agent. Default:\
                      \ 5m."
                    maxLength: 18
                    type: "string"
                    x-kubernetes-validations:
                    - message: "evidence.rebootTimeout takes a duration such as 5m\
                        \ or 20m, at most 24h"
                      rule: "self.matches('^([0-9]{1,5}([.][0-9]{1,5})?(ms|s|m|h))+$')\
                        \ && duration(self) <= duration('24h')"
                type: "object"
                x-kubernetes-validations:
                - message: "evidence.addressTags needs a probePort other than 0: otherwise\
                    \ no node could ever be healed"
                  rule: "self.probePort != 0 || !has(self.addressTags) || size(self.addressTags)\
                    \ == 0"
              grayFailures:
                default:
                  enabled: false
                  hungKubelet: "Degraded"
                  nodeConditions: []
                  steps: []
                description: "The detection and healing of nodes that work only in\
                  \ part."
                properties:
                  enabled:
                    default: false
                    description: "Whether gray failures are detected. The operator\
                      \ runs an idle canary pod on each node, which agents probe,\
                      \ and sets the node condition SerfDegraded in either mode. Default:\
                      \ false."
                    type: "boolean"
                  hungKubelet:
                    default: "Degraded"
                    description: "The diagnosis of a node whose agent works while\
                      \ Kubernetes no longer hears from its kubelet. With NodeDown,\
                      \ the node gets spec.steps, including a fence, if evidence.probePort\
                      \ also accepts the operator's connections without answering.\
                      \ Default: Degraded."
                    enum:
                    - "Degraded"
                    - "NodeDown"
                    type: "string"
                  nodeConditions:
                    default: []
                    description: "The node conditions that make a node degraded, such\
                      \ as those of node-problem-detector. A node whose kubelet reports\
                      \ that it is not Ready is degraded without an entry."
                    items:
                      properties:
                        status:
                          description: "The status that shows the fault, in quotes.\
                            \ Default: True."
                          enum:
                          - "False"
                          - "True"
                          - "Unknown"
                          type: "string"
                        type:
                          description: "The type of the condition, such as KernelDeadlock."
                          maxLength: 316
                          minLength: 1
                          type: "string"
                          x-kubernetes-validations:
                          - message: "nodeConditions cannot name Ready, which always\
                              \ counts, or the conditions that Kserf sets itself"
                            rule: "!(self in ['Ready', 'SerfReachable', 'SerfDegraded'])"
                      required:
                      - "type"
                      type: "object"
                    maxItems: 32
                    type: "array"
                    x-kubernetes-list-type: "atomic"
                  steps:
                    default: []
                    description: "The steps for a degraded node, like spec.steps without\
                      \ fence and deleteMachine. Their delays count from the diagnosis.\
                      \ One degraded node is healed at a time, and at most three per\
                      \ hour."
                    items:
                      properties:
                        after:
                          description: "How long the node must have shown no sign\
                            \ of life, counted from the failure of its member, before\
                            \ this step and all later steps run. Required for the\
                            \ first step that cannot be undone."
                          maxLength: 18
                          type: "string"
                          x-kubernetes-validations:
                          - message: "after takes a duration such as 30s or 5m, at\
                              \ most 24h"
                            rule: "self.matches('^([0-9]{1,5}([.][0-9]{1,5})?(ms|s|m|h))+$')\
                              \ && duration(self) <= duration('24h')"
                        cordon:
                          description: "Makes the node unschedulable, as kubectl cordon\
                            \ does. Before that, the cluster gets the user event drain,\
                            \ see spec.announce. Some operators move a healthy database\
                            \ away from a cordoned node, so prefer a taint."
                          type: "object"
                        event:
                          description: "Sends a user event to the cluster, with a\
                            \ SerfEvent."
                          properties:
                            name:
                              description: "The user event's name, such as node-lost."
                              maxLength: 128
                              minLength: 1
                              type: "string"
                            payload:
                              description: "The event's payload. $(KSERF_NODE), $(KSERF_MEMBER)\
                                \ and $(KSERF_ADDRESS) are replaced by the node's\
                                \ name, the member's name and its IP address. The\
                                \ node's name if not set."
                              maxLength: 256
                              type: "string"
                            undoName:
                              description: "Name of a user event with the same payload\
                                \ that is sent when the member is back. None if not\
                                \ set."
                              maxLength: 128
                              minLength: 1
                              type: "string"
                          required:
                          - "name"
                          type: "object"
                        evict:
                          description: "Evicts the node's pods, as kubectl drain does:\
                            \ within their PodDisruptionBudgets, and only if they\
                            \ consent. If a budget forbids an eviction, the operator\
                            \ tries again."
                          properties:
                            deleteEmptyDirData:
                              description: "Whether the step also applies to pods\
                                \ with an emptyDir on disk, whose data is then lost,\
                                \ as with kubectl drain --delete-emptydir-data. Default:\
                                \ false."
                              type: "boolean"
                          type: "object"
                        job:
                          description: "Runs a Job and waits until it has succeeded.\
                            \ The Job is stopped after the timeout."
                          properties:
                            template:
                              description: "The Job's pod template, as in spec.template\
                                \ of a Job. Its containers get the environment variables\
                                \ KSERF_NODE, KSERF_MEMBER and KSERF_ADDRESS, and\
                                \ run on another node. The Jobs of a fence do not\
                                \ get KSERF_ADDRESS, because a kubelet can forge it."
                              properties:
                                spec:
                                  description: "The pod's spec."
                                  properties:
                                    containers:
                                      description: "The pod's containers."
                                      items:
                                        properties:
                                          image:
                                            description: "The container's image."
                                            maxLength: 1024
                                            type: "string"
                                          name:
                                            description: "The container's name."
                                            maxLength: 63
                                            type: "string"
                                        required:
                                        - "image"
                                        - "name"
                                        type: "object"
                                        x-kubernetes-preserve-unknown-fields: true
                                      maxItems: 16
                                      minItems: 1
                                      type: "array"
                                      x-kubernetes-list-type: "atomic"
                                    restartPolicy:
                                      description: "Never or OnFailure."
                                      maxLength: 16
                                      type: "string"
                                  required:
                                  - "containers"
                                  type: "object"
                                  x-kubernetes-preserve-unknown-fields: true
                                  x-kubernetes-validations:
                                  - message: "a Job's pod needs restartPolicy: set\
                                      \ it to Never, or to OnFailure to restart failed\
                                      \ containers"
                                    rule: "has(self.restartPolicy) && self.restartPolicy\
                                      \ in ['Never', 'OnFailure']"
                              required:
                              - "spec"
                              type: "object"
                              x-kubernetes-preserve-unknown-fields: true
                          required:
                          - "template"
                          type: "object"
                        replacePods:
                          description: "Replaces the node's pods of Deployments as\
                            \ a rollout does: an old pod is deleted once its replacement\
                            \ is ready, and is kept if it works again first. Only\
                            \ pods that consent are replaced. The healing's status.skippedPods\
                            \ counts the others."
                          properties:
                            deleteEmptyDirData:
                              description: "Whether the step also applies to pods\
                                \ with an emptyDir on disk, whose data is then lost,\
                                \ as with kubectl drain --delete-emptydir-data. Default:\
                                \ false."
                              type: "boolean"
                            otherPodsAfter:
                              description: "A Deployment's last working pods are replaced\
                                \ at once. All other pods are replaced when the node\
                                \ has been down for this long. Default: 1m."
                              maxLength: 18
                              type: "string"
                              x-kubernetes-validations:
                              - message: "otherPodsAfter takes a duration such as\
                                  \ 30s or 2m, at most 24h"
                                rule: "self.matches('^([0-9]{1,5}([.][0-9]{1,5})?(ms|s|m|h))+$')\
                                  \ && duration(self) <= duration('24h')"
                          type: "object"
                        taint:
                          description: "Adds a taint to the node. By default, the\
                            \ taint only keeps new pods away."
                          properties:
                            effect:
                              description: "NoSchedule: no new pods. PreferNoSchedule:\
                                \ new pods only if no other node fits. NoExecute:\
                                \ pods that do not tolerate the taint are evicted,\
                                \ also those of DaemonSets. Default: NoSchedule."
                              enum:
                              - "NoExecute"
                              - "NoSchedule"
                              - "PreferNoSchedule"
                              type: "string"
                            key:
                              description: "The taint's key. The Cluster Autoscaler\
                                \ copies a taint to its templates for new nodes, unless\
                                \ the key has the default's prefix. Default: status-taint.cluster-autoscaler.kubernetes.io/kserf-unreachable."
                              maxLength: 253
                              type: "string"
                              x-kubernetes-validations:
                              - message: "taint.key takes a name such as example.com/lost;\
                                  \ those of node.kubernetes.io/ are Kubernetes' own"
                                rule: "self.matches('^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')\
                                  \ && !self.startsWith('node.kubernetes.io/')"
                            value:
                              description: "The taint's value. None if not set."
                              maxLength: 63
                              type: "string"
                              x-kubernetes-validations:
                              - message: "taint.value takes letters, digits, '-',\
                                  \ '_' and '.'"
                                rule: "self.matches('^([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)?$')"
                          type: "object"
                        timeout:
                          description: "How long later steps wait for this step. After\
                            \ that the step has failed, but is still tried again while\
                            \ the node is down, except for a Job that has run. A fence\
                            \ has no time limit: its timeout applies to each Job or\
                            \ webhook, to the effect of a request to a BMC, and to\
                            \ how long a refused release keeps the machine off. Default:\
                            \ 2m."
                          maxLength: 18
                          type: "string"
                          x-kubernetes-validations:
                          - message: "timeout takes a duration such as 30s or 5m,\
                              \ from 1s to 24h"
                            rule: "self.matches('^([0-9]{1,5}([.][0-9]{1,5})?(ms|s|m|h))+$')\
                              \ && duration(self) >= duration('1s') && duration(self)\
                              \ <= duration('24h')"
                        webhook:
                          description: "Sends a signed request until the answer is\
                            \ a success. When the member is back, another request\
                            \ reports that."
                          properties:
                            secretRef:
                              description: "A Secret whose key hmac, of at least 32\
                                \ bytes, signs every request. If the server's certificate\
                                \ comes from your own CA, add that as ca.crt: it replaces\
                                \ the public CAs."
                              properties:
                                name:
                                  description: "The name of the Secret. A SerfHandler\
                                    \ reads it from its own namespace, and other kinds\
                                    \ from the namespace of the SerfCluster."
                                  maxLength: 253
                                  minLength: 1
                                  type: "string"
                              required:
                              - "name"
                              type: "object"
                            url:
                              description: "The URL to which the operator POSTs a\
                                \ CloudEvent. A 2xx answer means done, except 202,\
                                \ which means still in progress. After 202 or a non-2xx\
                                \ answer the operator sends the request again, with\
                                \ the same webhook-id."
                              maxLength: 1024
                              type: "string"
                              x-kubernetes-validations:
                              - message: "webhook.url takes https://HOST/PATH: without\
                                  \ TLS anybody on the path could change the request.\
                                  \ http is allowed only for the operator's own host,\
                                  \ such as http://127.0.0.1:8080"
                                rule: "isURL(self) && size(url(self).getHostname())\
                                  \ > 0 && (url(self).getScheme() == 'https' || (url(self).getScheme()\
                                  \ == 'http' && url(self).getHostname() in ['127.0.0.1',\
                                  \ 'localhost', '::1']))"
                          required:
                          - "secretRef"
                          - "url"
                          type: "object"
                      type: "object"
                      x-kubernetes-validations:
                      - message: "a step does exactly one thing, such as cordon or\
                          \ taint; a degraded node still runs its pods, so grayFailures.steps\
                          \ cannot have fence or deleteMachine"
                        rule: "[has(self.taint), has(self.cordon), has(self.event),\
                          \ has(self.replacePods), has(self.evict), has(self.job),\
                          \ has(self.webhook)].filter(given, given).size() == 1"
                    maxItems: 8
                    type: "array"
                    x-kubernetes-list-type: "atomic"
                type: "object"
                x-kubernetes-validations:
                - message: "a step that cannot be undone (a NoExecute taint, evict)\
                    \ needs after, unless an earlier step has it: set it to longer\
                    \ than your nodes can pause or disconnect, such as after: 30s"
                  rule: "!self.steps.exists(step, has(step.evict) || (has(step.taint)\
                    \ && has(step.taint.effect) && step.taint.effect == 'NoExecute'))\
                    \ || (self.steps.exists(step, has(step.after)) && self.steps.map(step,\
                    \ has(step.after)).indexOf(true) <= self.steps.map(step, has(step.evict)\
                    \ || (has(step.taint) && has(step.taint.effect) && step.taint.effect\
                    \ == 'NoExecute')).indexOf(true))"
                - message: "a step evict or replacePods needs a step cordon before\
                    \ it, or a taint NoSchedule or NoExecute: otherwise the pods may\
                    \ be scheduled to the node again"
                  rule: "!self.steps.exists(step, has(step.evict) || has(step.replacePods))\
                    \ || (self.steps.exists(step, has(step.cordon) || (has(step.taint)\
                    \ && !(has(step.taint.effect) && step.taint.effect == 'PreferNoSchedule')))\
                    \ && self.steps.map(step, has(step.cordon) || (has(step.taint)\
                    \ && !(has(step.taint.effect) && step.taint.effect == 'PreferNoSchedule'))).indexOf(true)\
                    \ < self.steps.map(step, has(step.evict) || has(step.replacePods)).indexOf(true))"
              limits:
                default:
                  maxUnhealthy: "20%"
                  maxStartsPerMinute: 60
                  cooldown: "5m"
                  maxFenced: 1
                description: "How many nodes may be healed at once. Beyond these limits\
                  \ the operator only reports the failed nodes, in conditions and\
                  \ Events."
                properties:
                  cooldown:
                    default: "5m"
                    description: "After a healing that was deleted, or has run a step\
                      \ other than a fence that cannot be undone, all steps that cannot\
                      \ be undone wait for this long on the same node. A job or webhook\
                      \ counts as such a step if it has after. The steps before them\
                      \ do not wait. Default: 5m."
                    maxLength: 18
                    type: "string"
                    x-kubernetes-validations:
                    - message: "limits.cooldown takes a duration such as 30s or 5m,\
                        \ at most 24h"
                      rule: "self.matches('^([0-9]{1,5}([.][0-9]{1,5})?(ms|s|m|h))+$')\
                        \ && duration(self) <= duration('24h')"
                  maxFenced:
                    default: 1
                    description: "A fence of this policy turns a machine off only\
                      \ while fewer machines than this are fenced, by all policies\
                      \ together. A machine counts until its node is back, or for\
                      \ 15 minutes after it was turned on. Machines that were off\
                      \ already do not count. Default: 1."
                    format: "int32"
                    maximum: 5000
                    minimum: 1
                    type: "integer"
                  maxStartsPerMinute:
                    default: 60
                    description: "How many healings may start within one minute. Default:\
                      \ 60."
                    format: "int32"
                    maximum: 5000
                    minimum: 1
                    type: "integer"
                  maxUnhealthy:
                    anyOf:
                    - type: "integer"
                    - type: "string"
                    default: "20%"
                    description: "How many of the selected nodes may be unhealthy\
                      \ at once: a number, or a percentage of them, rounded up. A\
                      \ node is unhealthy if it is unreachable, may be down, or is\
                      \ being healed. A node does not count if only its agent has\
                      \ crashed, or if it is paused, under maintenance or being removed.\
                      \ A node that others have cordoned counts only against other\
                      \ cordoned nodes. Above the limit there is a storm: no healing\
                      \ starts or continues. Default: 20%."
                    x-kubernetes-int-or-string: true
                    x-kubernetes-validations:
                    - message: "limits.maxUnhealthy takes a number from 1, or a percentage\
                        \ such as 20%: with 0 nothing would ever be healed. To record\
                        \ healings without executing them, set mode: Observe"
                      rule: "type(self) == string ? self.matches('^([1-9][0-9]?|100)%$')\
                        \ : self >= 1 && self <= 5000"
                  maxUnhealthyPerZone:
                    description: "How many nodes of one zone may be unhealthy at once.\
                      \ No limit if not set."
                    format: "int32"
                    maximum: 5000
                    minimum: 1
                    type: "integer"
                type: "object"
              mode:
                default: "Observe"
                description: "Observe: the operator only records what it would do.\
                  \ It still runs the pods for grayFailures and traffic.resetConnections,\
                  \ sets SerfDegraded, and undoes steps that ran in mode Enforce.\
                  \ Enforce: the operator runs the steps. Default: Observe."
                enum:
                - "Enforce"
                - "Observe"
                type: "string"
              nodeCondition:
                default:
                  enabled: true
                description: "The condition SerfReachable of nodes, for other tools:\
                  \ True if a node is alive, Unknown if it has shut down, False if\
                  \ all evidence says that it is down. The limits do not apply."
                properties:
                  enabled:
                    default: true
                    description: "Whether the operator sets the condition. Default:\
                      \ true."
                    type: "boolean"
                type: "object"
              nodeSelector:
                default: {}
                description: "Selects the Nodes that this policy heals, by their labels.\
                  \ All Nodes if empty."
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
              recovery:
                default:
                  stableFor: "1m"
                description: "When the steps are undone."
                properties:
                  stableFor:
                    default: "1m"
                    description: "How long the node must be back before the steps\
                      \ are undone. Default: 1m."
                    maxLength: 18
                    type: "string"
                    x-kubernetes-validations:
                    - message: "recovery.stableFor takes a duration such as 30s or\
                        \ 5m, at most 24h"
                      rule: "self.matches('^([0-9]{1,5}([.][0-9]{1,5})?(ms|s|m|h))+$')\
                        \ && duration(self) <= duration('24h')"
                type: "object"
              steps:
                default: []
                description: "The steps, in this order; they are undone in reverse\
                  \ order when the node is back. If the policy changes, a running\
                  \ healing keeps its steps. Without steps the policy only reports."
                items:
                  properties:
                    after:
                      description: "How long the node must have shown no sign of life,\
                        \ counted from the failure of its member, before this step\
                        \ and all later steps run. Required for the first step that\
                        \ cannot be undone."
                      maxLength: 18
                      type: "string"
                      x-kubernetes-validations:
                      - message: "after takes a duration such as 30s or 5m, at most\
                          \ 24h"
                        rule: "self.matches('^([0-9]{1,5}([.][0-9]{1,5})?(ms|s|m|h))+$')\
                          \ && duration(self) <= duration('24h')"
                    cordon:
                      description: "Makes the node unschedulable, as kubectl cordon\
                        \ does. Before that, the cluster gets the user event drain,\
                        \ see spec.announce. Some operators move a healthy database\
                        \ away from a cordoned node, so prefer a taint."
                      type: "object"
                    deleteMachine:
                      description: "Deletes the node's Machine of Cluster API, if\
                        \ a MachineSet will replace it."
                      type: "object"
                    event:
                      description: "Sends a user event to the cluster, with a SerfEvent."
                      properties:
                        name:
                          description: "The user event's name, such as node-lost."
                          maxLength: 128
                          minLength: 1
                          type: "string"
                        payload:
                          description: "The event's payload. $(KSERF_NODE), $(KSERF_MEMBER)\
                            \ and $(KSERF_ADDRESS) are replaced by the node's name,\
                            \ the member's name and its IP address. The node's name\
                            \ if not set."
                          maxLength: 256
                          type: "string"
                        undoName:
                          description: "Name of a user event with the same payload\
                            \ that is sent when the member is back. None if not set."
                          maxLength: 128
                          minLength: 1
                          type: "string"
                      required:
                      - "name"
                      type: "object"
                    evict:
                      description: "Evicts the node's pods, as kubectl drain does:\
                        \ within their PodDisruptionBudgets, and only if they consent.\
                        \ If a budget forbids an eviction, the operator tries again."
                      properties:
                        deleteEmptyDirData:
                          description: "Whether the step also applies to pods with\
                            \ an emptyDir on disk, whose data is then lost, as with\
                            \ kubectl drain --delete-emptydir-data. Default: false."
                          type: "boolean"
                      type: "object"
                    fence:
                      description: "Turns the machine off, releases its Leases, pods\
                        \ and volumes, and turns it on again. A SerfFence records\
                        \ the progress. A machine that is off already is released\
                        \ without the delay of after, and is not turned on."
                      properties:
                        acceptShutdownTaint:
                          description: "Whether the cloud controller's taint node.cloudprovider.kubernetes.io/shutdown\
                            \ proves that the machine is off. The operator removes\
                            \ a taint that may be older than the failure, and waits\
                            \ until the cloud controller adds it again. Set this only\
                            \ if your cloud does not report a machine as shut down\
                            \ while it is still stopping. Default: false."
                          type: "boolean"
                        allowControlPlane:
                          description: "Whether a control plane node may be turned\
                            \ off. The API servers of most control plane nodes must\
                            \ then be ready without it. Default: false."
                          type: "boolean"
                        beforeRelease:
                          description: "A Job or webhook that runs while the machine\
                            \ is off, before its pods are released. If it fails or\
                            \ times out, the pods are released anyway."
                          properties:
                            job:
                              description: "Runs a Job, and waits until it has succeeded."
                              properties:
                                template:
                                  description: "The Job's pod template, as in spec.template\
                                    \ of a Job. Its containers get the environment\
                                    \ variables KSERF_NODE, KSERF_MEMBER and KSERF_ADDRESS,\
                                    \ and run on another node. The Jobs of a fence\
                                    \ do not get KSERF_ADDRESS, because a kubelet\
                                    \ can forge it."
                                  properties:
                                    spec:
                                      description: "The pod's spec."
                                      properties:
                                        containers:
                                          description: "The pod's containers."
                                          items:
                                            properties:
                                              image:
                                                description: "The container's image."
                                                maxLength: 1024
                                                type: "string"
                                              name:
                                                description: "The container's name."
                                                maxLength: 63
                                                type: "string"
                                            required:
                                            - "image"
                                            - "name"
                                            type: "object"
                                            x-kubernetes-preserve-unknown-fields: true
                                          maxItems: 16
                                          minItems: 1
                                          type: "array"
                                          x-kubernetes-list-type: "atomic"
                                        restartPolicy:
                                          description: "Never or OnFailure."
                                          maxLength: 16
                                          type: "string"
                                      required:
                                      - "containers"
                                      type: "object"
                                      x-kubernetes-preserve-unknown-fields: true
                                      x-kubernetes-validations:
                                      - message: "a Job's pod needs restartPolicy:\
                                          \ set it to Never, or to OnFailure to restart\
                                          \ failed containers"
                                        rule: "has(self.restartPolicy) && self.restartPolicy\
                                          \ in ['Never', 'OnFailure']"
                                  required:
                                  - "spec"
                                  type: "object"
                                  x-kubernetes-preserve-unknown-fields: true
                              required:
                              - "template"
                              type: "object"
                            webhook:
                              description: "Sends the signed event io.kserf.node.off\
                                \ until the answer is a success."
                              properties:
                                secretRef:
                                  description: "A Secret whose key hmac, of at least\
                                    \ 32 bytes, signs every request. If the server's\
                                    \ certificate comes from your own CA, add that\
                                    \ as ca.crt: it replaces the public CAs."
                                  properties:
                                    name:
                                      description: "The name of the Secret. A SerfHandler\
                                        \ reads it from its own namespace, and other\
                                        \ kinds from the namespace of the SerfCluster."
                                      maxLength: 253
                                      minLength: 1
                                      type: "string"
                                  required:
                                  - "name"
                                  type: "object"
                                url:
                                  description: "The URL to which the operator POSTs\
                                    \ a CloudEvent. A 2xx answer means done, except\
                                    \ 202, which means still in progress. After 202\
                                    \ or a non-2xx answer the operator sends the request\
                                    \ again, with the same webhook-id."
                                  maxLength: 1024
                                  type: "string"
                                  x-kubernetes-validations:
                                  - message: "webhook.url takes https://HOST/PATH:\
                                      \ without TLS anybody on the path could change\
                                      \ the request. http is allowed only for the\
                                      \ operator's own host, such as http://127.0.0.1:8080"
                                    rule: "isURL(self) && size(url(self).getHostname())\
                                      \ > 0 && (url(self).getScheme() == 'https' ||\
                                      \ (url(self).getScheme() == 'http' && url(self).getHostname()\
                                      \ in ['127.0.0.1', 'localhost', '::1']))"
                              required:
                              - "secretRef"
                              - "url"
                              type: "object"
                          type: "object"
                          x-kubernetes-validations:
                          - message: "beforeRelease is either a job or a webhook"
                            rule: "has(self.job) != has(self.webhook)"
                        methods:
                          description: "The methods, which are tried in turn until\
                            \ one proves that the machine is off. Without methods\
                            \ or acceptShutdownTaint, the SerfFence waits until a\
                            \ user confirms that the machine is off."
                          items:
                            properties:
                              fenceAgent:
                                description: "A Job runs one of the ClusterLabs fence\
                                  \ agents, for IPMI, power distribution units, hypervisors\
                                  \ or clouds."
                                properties:
                                  image:
                                    description: "The image with the fence agents.\
                                      \ Default: kserf-fence-agents, from the registry\
                                      \ and with the tag of the operator's default\
                                      \ agent image."
                                    maxLength: 1024
                                    minLength: 1
                                    type: "string"
                                  name:
                                    description: "The name of the fence agent, such\
                                      \ as fence_ipmilan."
                                    maxLength: 64
                                    pattern: "^fence_[a-z0-9_]+$"
                                    type: "string"
                                  nodeSelector:
                                    additionalProperties:
                                      type: "string"
                                    description: "The labels of the nodes on which\
                                      \ the Jobs run, such as the control plane nodes.\
                                      \ Choose nodes that you trust: their kubelets\
                                      \ read the Secrets of all nodes, and report\
                                      \ whether a machine is off."
                                    maxProperties: 8
                                    minProperties: 1
                                    type: "object"
                                  plugFrom:
                                    description: "The source of the parameter plug,\
                                      \ which selects the machine: the Node's name,\
                                      \ or the part of its providerID after the last\
                                      \ slash. The fence agent must list that machine\
                                      \ under the Node's name, and no other Node may\
                                      \ claim it."
                                    enum:
                                    - "NodeName"
                                    - "ProviderID"
                                    type: "string"
                                  secretRef:
                                    description: "The node's Secret, or with plugFrom\
                                      \ the Secret of all nodes. Each key is a parameter\
                                      \ of the fence agent, such as ip, username and\
                                      \ password."
                                    properties:
                                      name:
                                        description: "The name of the Secret, in which\
                                          \ $(KSERF_NODE) stands for the node's name,\
                                          \ such as bmc-$(KSERF_NODE)."
                                        maxLength: 253
                                        minLength: 1
                                        type: "string"
                                    required:
                                    - "name"
                                    type: "object"
                                required:
                                - "name"
                                - "nodeSelector"
                                - "secretRef"
                                type: "object"
                                x-kubernetes-validations:
                                - message: "without plugFrom, the Secret's name must\
                                    \ contain $(KSERF_NODE): otherwise every node\
                                    \ would be fenced by turning off the same machine"
                                  rule: "has(self.plugFrom) || self.secretRef.name.contains('$(KSERF_NODE)')"
                              job:
                                description: "A Job of your own, which must succeed\
                                  \ only if the machine is off, and must not start\
                                  \ to act after the Unix time in KSERF_NOT_AFTER."
                                properties:
                                  template:
                                    description: "The Job's pod template, as in spec.template\
                                      \ of a Job. Its containers get the environment\
                                      \ variables KSERF_NODE, KSERF_MEMBER and KSERF_ADDRESS,\
                                      \ and run on another node. The Jobs of a fence\
                                      \ do not get KSERF_ADDRESS, because a kubelet\
                                      \ can forge it."
                                    properties:
                                      spec:
                                        description: "The pod's spec."
                                        properties:
                                          containers:
                                            description: "The pod's containers."
                                            items:
                                              properties:
                                                image:
                                                  description: "The container's image."
                                                  maxLength: 1024
                                                  type: "string"
                                                name:
                                                  description: "The container's name."
                                                  maxLength: 63
                                                  type: "string"
                                              required:
                                              - "image"
                                              - "name"
                                              type: "object"
                                              x-kubernetes-preserve-unknown-fields: true
                                            maxItems: 16
                                            minItems: 1
                                            type: "array"
                                            x-kubernetes-list-type: "atomic"
                                          restartPolicy:
                                            description: "Never or OnFailure."
                                            maxLength: 16
                                            type: "string"
                                        required:
                                        - "containers"
                                        type: "object"
                                        x-kubernetes-preserve-unknown-fields: true
                                        x-kubernetes-validations:
                                        - message: "a Job's pod needs restartPolicy:\
                                            \ set it to Never, or to OnFailure to\
                                            \ restart failed containers"
                                          rule: "has(self.restartPolicy) && self.restartPolicy\
                                            \ in ['Never', 'OnFailure']"
                                    required:
                                    - "spec"
                                    type: "object"
                                    x-kubernetes-preserve-unknown-fields: true
                                required:
                                - "template"
                                type: "object"
                              redfish:
                                description: "The operator itself turns the machine\
                                  \ off through its BMC, and waits until the BMC reports\
                                  \ PowerState Off."
                                properties:
                                  secretRef:
                                    description: "The node's Secret, with the keys\
                                      \ url, username and password. Optional keys:\
                                      \ tls.crt pins the BMC's certificate, ca.crt\
                                      \ replaces the public CAs, system names the\
                                      \ Redfish system instead of finding it by its\
                                      \ UUID, and uuid replaces the Node's systemUUID."
                                    properties:
                                      name:
                                        description: "The name of the Secret, in which\
                                          \ $(KSERF_NODE) stands for the node's name,\
                                          \ such as bmc-$(KSERF_NODE)."
                                        maxLength: 253
                                        minLength: 1
                                        type: "string"
                                    required:
                                    - "name"
                                    type: "object"
                                required:
                                - "secretRef"
                                type: "object"
                                x-kubernetes-validations:
                                - message: "the Secret's name must contain $(KSERF_NODE),\
                                    \ such as bmc-$(KSERF_NODE): otherwise every node\
                                    \ would be fenced by turning off the same machine"
                                  rule: "self.secretRef.name.contains('$(KSERF_NODE)')"
                              webhook:
                                description: "A webhook of your own, which gets the\
                                  \ event io.kserf.node.fence. It must respond with\
                                  \ a success only if the machine is off, and must\
                                  \ not start to act after the Unix time in data.notAfter."
                                properties:
                                  secretRef:
                                    description: "A Secret whose key hmac, of at least\
                                      \ 32 bytes, signs every request. If the server's\
                                      \ certificate comes from your own CA, add that\
                                      \ as ca.crt: it replaces the public CAs."
                                    properties:
                                      name:
                                        description: "The name of the Secret. A SerfHandler\
                                          \ reads it from its own namespace, and other\
                                          \ kinds from the namespace of the SerfCluster."
                                        maxLength: 253
                                        minLength: 1
                                        type: "string"
                                    required:
                                    - "name"
                                    type: "object"
                                  url:
                                    description: "The URL to which the operator POSTs\
                                      \ a CloudEvent. A 2xx answer means done, except\
                                      \ 202, which means still in progress. After\
                                      \ 202 or a non-2xx answer the operator sends\
                                      \ the request again, with the same webhook-id."
                                    maxLength: 1024
                                    type: "string"
                                    x-kubernetes-validations:
                                    - message: "webhook.url takes https://HOST/PATH:\
                                        \ without TLS anybody on the path could change\
                                        \ the request. http is allowed only for the\
                                        \ operator's own host, such as http://127.0.0.1:8080"
                                      rule: "isURL(self) && size(url(self).getHostname())\
                                        \ > 0 && (url(self).getScheme() == 'https'\
                                        \ || (url(self).getScheme() == 'http' && url(self).getHostname()\
                                        \ in ['127.0.0.1', 'localhost', '::1']))"
                                required:
                                - "secretRef"
                                - "url"
                                type: "object"
                            type: "object"
                            x-kubernetes-validations:
                            - message: "a method of a fence is exactly one of redfish,\
                                \ fenceAgent, job and webhook: use a separate entry\
                                \ for each"
                              rule: "[has(self.redfish), has(self.fenceAgent), has(self.job),\
                                \ has(self.webhook)].filter(given, given).size() ==\
                                \ 1"
                          maxItems: 4
                          type: "array"
                          x-kubernetes-list-type: "atomic"
                      type: "object"
                    job:
                      description: "Runs a Job and waits until it has succeeded. The\
                        \ Job is stopped after the timeout."
                      properties:
                        template:
                          description: "The Job's pod template, as in spec.template\
                            \ of a Job. Its containers get the environment variables\
                            \ KSERF_NODE, KSERF_MEMBER and KSERF_ADDRESS, and run\
                            \ on another node. The Jobs of a fence do not get KSERF_ADDRESS,\
                            \ because a kubelet can forge it."
                          properties:
                            spec:
                              description: "The pod's spec."
                              properties:
                                containers:
                                  description: "The pod's containers."
                                  items:
                                    properties:
                                      image:
                                        description: "The container's image."
                                        maxLength: 1024
                                        type: "string"
                                      name:
                                        description: "The container's name."
                                        maxLength: 63
                                        type: "string"
                                    required:
                                    - "image"
                                    - "name"
                                    type: "object"
                                    x-kubernetes-preserve-unknown-fields: true
                                  maxItems: 16
                                  minItems: 1
                                  type: "array"
                                  x-kubernetes-list-type: "atomic"
                                restartPolicy:
                                  description: "Never or OnFailure."
                                  maxLength: 16
                                  type: "string"
                              required:
                              - "containers"
                              type: "object"
                              x-kubernetes-preserve-unknown-fields: true
                              x-kubernetes-validations:
                              - message: "a Job's pod needs restartPolicy: set it\
                                  \ to Never, or to OnFailure to restart failed containers"
                                rule: "has(self.restartPolicy) && self.restartPolicy\
                                  \ in ['Never', 'OnFailure']"
                          required:
                          - "spec"
                          type: "object"
                          x-kubernetes-preserve-unknown-fields: true
                      required:
                      - "template"
                      type: "object"
                    replacePods:
                      description: "Replaces the node's pods of Deployments as a rollout\
                        \ does: an old pod is deleted once its replacement is ready,\
                        \ and is kept if it works again first. Only pods that consent\
                        \ are replaced. The healing's status.skippedPods counts the\
                        \ others."
                      properties:
                        deleteEmptyDirData:
                          description: "Whether the step also applies to pods with\
                            \ an emptyDir on disk, whose data is then lost, as with\
                            \ kubectl drain --delete-emptydir-data. Default: false."
                          type: "boolean"
                        otherPodsAfter:
                          description: "A Deployment's last working pods are replaced\
                            \ at once. All other pods are replaced when the node has\
                            \ been down for this long. Default: 1m."
                          maxLength: 18
                          type: "string"
                          x-kubernetes-validations:
                          - message: "otherPodsAfter takes a duration such as 30s\
                              \ or 2m, at most 24h"
                            rule: "self.matches('^([0-9]{1,5}([.][0-9]{1,5})?(ms|s|m|h))+$')\
                              \ && duration(self) <= duration('24h')"
                      type: "object"
                    taint:
                      description: "Adds a taint to the node. By default, the taint\
                        \ only keeps new pods away."
                      properties:
                        effect:
                          description: "NoSchedule: no new pods. PreferNoSchedule:\
                            \ new pods only if no other node fits. NoExecute: pods\
                            \ that do not tolerate the taint are evicted, also those\
                            \ of DaemonSets. Default: NoSchedule."
                          enum:
                          - "NoExecute"
                          - "NoSchedule"
                          - "PreferNoSchedule"
                          type: "string"
                        key:
                          description: "The taint's key. The Cluster Autoscaler copies\
                            \ a taint to its templates for new nodes, unless the key\
                            \ has the default's prefix. Default: status-taint.cluster-autoscaler.kubernetes.io/kserf-unreachable."
                          maxLength: 253
                          type: "string"
                          x-kubernetes-validations:
                          - message: "taint.key takes a name such as example.com/lost;\
                              \ those of node.kubernetes.io/ are Kubernetes' own"
                            rule: "self.matches('^([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')\
                              \ && !self.startsWith('node.kubernetes.io/')"
                        value:
                          description: "The taint's value. None if not set."
                          maxLength: 63
                          type: "string"
                          x-kubernetes-validations:
                          - message: "taint.value takes letters, digits, '-', '_'\
                              \ and '.'"
                            rule: "self.matches('^([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)?$')"
                      type: "object"
                    timeout:
                      description: "How long later steps wait for this step. After\
                        \ that the step has failed, but is still tried again while\
                        \ the node is down, except for a Job that has run. A fence\
                        \ has no time limit: its timeout applies to each Job or webhook,\
                        \ to the effect of a request to a BMC, and to how long a refused\
                        \ release keeps the machine off. Default: 2m."
                      maxLength: 18
                      type: "string"
                      x-kubernetes-validations:
                      - message: "timeout takes a duration such as 30s or 5m, from\
                          \ 1s to 24h"
                        rule: "self.matches('^([0-9]{1,5}([.][0-9]{1,5})?(ms|s|m|h))+$')\
                          \ && duration(self) >= duration('1s') && duration(self)\
                          \ <= duration('24h')"
                    webhook:
                      description: "Sends a signed request until the answer is a success.\
                        \ When the member is back, another request reports that."
                      properties:
                        secretRef:
                          description: "A Secret whose key hmac, of at least 32 bytes,\
                            \ signs every request. If the server's certificate comes\
                            \ from your own CA, add that as ca.crt: it replaces the\
                            \ public CAs."
                          properties:
                            name:
                              description: "The name of the Secret. A SerfHandler\
                                \ reads it from its own namespace, and other kinds\
                                \ from the namespace of the SerfCluster."
                              maxLength: 253
                              minLength: 1
                              type: "string"
                          required:
                          - "name"
                          type: "object"
                        url:
                          description: "The URL to which the operator POSTs a CloudEvent.\
                            \ A 2xx answer means done, except 202, which means still\
                            \ in progress. After 202 or a non-2xx answer the operator\
                            \ sends the request again, with the same webhook-id."
                          maxLength: 1024
                          type: "string"
                          x-kubernetes-validations:
                          - message: "webhook.url takes https://HOST/PATH: without\
                              \ TLS anybody on the path could change the request.\
                              \ http is allowed only for the operator's own host,\
                              \ such as http://127.0.0.1:8080"
                            rule: "isURL(self) && size(url(self).getHostname()) >\
                              \ 0 && (url(self).getScheme() == 'https' || (url(self).getScheme()\
                              \ == 'http' && url(self).getHostname() in ['127.0.0.1',\
                              \ 'localhost', '::1']))"
                      required:
                      - "secretRef"
                      - "url"
                      type: "object"
                  type: "object"
                  x-kubernetes-validations:
                  - message: "a step does exactly one thing, such as cordon or taint:\
                      \ use a separate step for each action"
                    rule: "[has(self.taint), has(self.cordon), has(self.event), has(self.replacePods),\
                      \ has(self.evict), has(self.job), has(self.webhook), has(self.fence),\
                      \ has(self.deleteMachine)].filter(given, given).size() == 1"
                maxItems: 8
                type: "array"
                x-kubernetes-list-type: "atomic"
              suspend:
                default: false
                description: "If true, no step starts, continues or is undone, and\
                  \ no traffic is changed. A machine that a fence has turned off is\
                  \ still turned on. Default: false."
                type: "boolean"
              traffic:
                default:
                  markPodsNotReady:
                    enabled: true
                  resetConnections:
                    enabled: false
                    podNetworks: []
                    sparedPorts:
                    - 25672
                description: "How traffic is kept away from a node that is unreachable."
                properties:
                  markPodsNotReady:
                    default:
                      enabled: true
                    description: "Marks the pods of a lost node not ready, so that\
                      \ Services send them no requests. The limits do not apply."
                    properties:
                      enabled:
                        default: true
                        description: "Whether pods are marked. Only pods that are\
                          \ behind a Service and consent are marked. Those of ReplicaSets\
                          \ and DaemonSets, and those with the label kserf.io/interchangeable=true,\
                          \ are marked as soon as their node is unreachable, unless\
                          \ they are the last endpoints of a Service. Default: true."
                        type: "boolean"
                      otherPodsAfter:
                        description: "How long the node must be down before last endpoints\
                          \ and the pods of other controllers are marked, unless it\
                          \ is fenced earlier. A Service without endpoints refuses\
                          \ requests, and operators of databases may fail over when\
                          \ a pod is not ready. Default: the delay of the first step\
                          \ that cannot be undone. If that step is a fence, or if\
                          \ there is no such step, the operator does not mark these\
                          \ pods."
                        maxLength: 18
                        type: "string"
                        x-kubernetes-validations:
                        - message: "otherPodsAfter takes a duration such as 30s or\
                            \ 2m, at most 24h"
                          rule: "self.matches('^([0-9]{1,5}([.][0-9]{1,5})?(ms|s|m|h))+$')\
                            \ && duration(self) <= duration('24h')"
                    type: "object"
                  resetConnections:
                    default:
                      enabled: false
                      podNetworks: []
                      sparedPorts:
                      - 25672
                    description: "Makes all other nodes route new connections away\
                      \ from the pods of an unreachable node, and reset open TCP connections\
                      \ to those pods once the node is down. The limits do not apply."
                    properties:
                      enabled:
                        default: false
                        description: "Whether connections are reset. All policies\
                          \ of a SerfCluster share one DaemonSet, whose pods have\
                          \ the capabilities NET_ADMIN and NET_RAW. In Observe mode\
                          \ they only count connections. Default: false."
                        type: "boolean"
                      podNetworks:
                        description: "The address ranges of the pod network, such\
                          \ as 10.244.0.0/16. Addresses that a Node or its pods claim\
                          \ outside these ranges are ignored. Default: no restriction."
                        items:
                          maxLength: 43
                          minLength: 1
                          type: "string"
                        maxItems: 16
                        type: "array"
                        x-kubernetes-list-type: "atomic"
                        x-kubernetes-validations:
                        - message: "podNetworks takes ranges such as 10.244.0.0/16"
                          rule: "self.all(network, isCIDR(network))"
                      sparedPorts:
                        default:
                        - 25672
                        description: "TCP ports of pods, not of Services. Connections\
                          \ to these ports are never reset, refused or steered. The\
                          \ lists of all policies in the same mode that select a node\
                          \ are combined. Default: [25672], RabbitMQ's port for peers."
                        items:
                          format: "int32"
                          type: "integer"
                        maxItems: 16
                        type: "array"
                        x-kubernetes-list-type: "atomic"
                        x-kubernetes-validations:
                        - message: "sparedPorts takes ports from 1 to 65535"
                          rule: "self.all(port, port >= 1 && port <= 65535)"
                    type: "object"
                type: "object"
            required:
            - "clusterRef"
            type: "object"
            x-kubernetes-validations:
            - message: "a step that cannot be undone (a NoExecute taint, evict, fence,\
                \ deleteMachine) needs after, unless an earlier step has it: set it\
                \ to longer than your nodes can pause or disconnect, such as after:\
                \ 30s"
              rule: "!self.steps.exists(step, has(step.evict) || has(step.fence) ||\
                \ has(step.deleteMachine) || (has(step.taint) && has(step.taint.effect)\
                \ && step.taint.effect == 'NoExecute')) || (self.steps.exists(step,\
                \ has(step.after)) && self.steps.map(step, has(step.after)).indexOf(true)\
                \ <= self.steps.map(step, has(step.evict) || has(step.fence) || has(step.deleteMachine)\
                \ || (has(step.taint) && has(step.taint.effect) && step.taint.effect\
                \ == 'NoExecute')).indexOf(true))"
            - message: "a step evict or replacePods needs a step cordon before it,\
                \ or a taint NoSchedule or NoExecute: otherwise the pods may be scheduled\
                \ to the node again"
              rule: "!self.steps.exists(step, has(step.evict) || has(step.replacePods))\
                \ || (self.steps.exists(step, has(step.cordon) || (has(step.taint)\
                \ && !(has(step.taint.effect) && step.taint.effect == 'PreferNoSchedule')))\
                \ && self.steps.map(step, has(step.cordon) || (has(step.taint) &&\
                \ !(has(step.taint.effect) && step.taint.effect == 'PreferNoSchedule'))).indexOf(true)\
                \ < self.steps.map(step, has(step.evict) || has(step.replacePods)).indexOf(true))"
            - message: "a policy has at most one fence: list several methods in it\
                \ instead"
              rule: "size(self.steps.filter(step, has(step.fence))) <= 1"
          status:
            default:
              observedGeneration: -1
            description: "The current state, written by the operator."
            properties:
              conditions:
                description: "Ready: the policy is active. HealingAllowed: a node\
                  \ that is down would be healed. StormActive: more nodes are unhealthy\
                  \ than limits.maxUnhealthy allows, so no healing starts or continues.\
                  \ StepsReady: a preflight check of the steps found no problem. ReportingReady:\
                  \ the condition of nodes and the readiness of their pods could be\
                  \ written. FencingReady: the power state of every healthy node could\
                  \ be read, and is On. ConnectionResetReady: every node can reset\
                  \ connections. GrayFailure: a node or a path works only in part.\
                  \ Reconciling: the operator is still working or waiting. Stalled:\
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
              drainedNodes:
                description: "Nodes for which the cluster got the user event drain,\
                  \ and not yet undrain."
                items:
                  type: "string"
                type: "array"
                x-kubernetes-list-type: "atomic"
              nodes:
                description: "Number of selected nodes, by state."
                properties:
                  failed:
                    description: "Selected nodes whose member has failed."
                    format: "int32"
                    type: "integer"
                  healing:
                    description: "Nodes that are being healed."
                    format: "int32"
                    type: "integer"
                  limit:
                    description: "How many nodes may be unhealthy."
                    format: "int32"
                    type: "integer"
                  selected:
                    description: "Nodes that the policy selects."
                    format: "int32"
                    type: "integer"
                  unhealthy:
                    description: "Nodes that count for limits.maxUnhealthy."
                    format: "int32"
                    type: "integer"
                type: "object"
              notReadyNodes:
                description: "Nodes whose pods are marked not ready, see traffic.markPodsNotReady.\
                  \ In mode Observe: nodes whose pods would be marked."
                items:
                  type: "string"
                type: "array"
                x-kubernetes-list-type: "atomic"
              observedGeneration:
                description: "The generation of the spec that this status is about."
                format: "int64"
                type: "integer"
              pendingNodes:
                description: "Up to 20 nodes that are degraded or may be down, and\
                  \ have no SerfHealing, with the reason."
                items:
                  properties:
                    blockedBy:
                      description: "What prevents the healing of a node that is down."
                      enum:
                      - "ControlPlane"
                      - "Cooldown"
                      - "DegradedLimit"
                      - "Exempt"
                      - "Observing"
                      - "Paused"
                      - "StartRate"
                      - "Storm"
                      - "ZoneLimit"
                      type: "string"
                    diagnosis:
                      description: "The operator's diagnosis."
                      enum:
                      - "AgentDown"
                      - "Degraded"
                      - "Healthy"
                      - "InsufficientData"
                      - "NodeDown"
                      - "Partitioned"
                      - "Rebooting"
                      - "Unconfirmed"
                      - "Unreachable"
                      type: "string"
                    lastTransitionTime:
                      description: "When diagnosis or blockedBy last changed."
                      format: "date-time"
                      pattern: "^[-0-9]+T[:0-9]+([.][0-9]{1,9})?(Z|[-+](0[0-9]|1[0-4]):[0-5][0-9])$"
                      type: "string"
                    message:
                      description: "The evidence for the diagnosis, or the limit that\
                        \ was reached, as of lastTransitionTime."
                      type: "string"
                    node:
                      description: "Name of the node."
                      type: "string"
                  type: "object"
                maxItems: 20
                type: "array"
                x-kubernetes-list-type: "atomic"
              verifiedSecrets:
                description: "A digest for each Secret of a fence method that has\
                  \ reported its node as on. Only such a Secret can prove that the\
                  \ machine is off."
                items:
                  type: "string"
                type: "array"
                x-kubernetes-list-type: "atomic"
            type: "object"
        required:
        - "spec"
        type: "object"
    served: true
    storage: true
    subresources:
      status: {}
