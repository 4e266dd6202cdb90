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
        description: "Defines what the operator does to a node whose member has failed,\
          \ on which evidence, and within which limits. The operator undoes it when\
          \ the member is back. It needs extra rights for this: kubectl apply -k deploy/healing."
        properties:
          spec:
            description: "The desired state."
            properties:
              agentRestartDelay:
                description: "How long an agent may be down on a node that is alive\
                  \ before the operator replaces its pod. The same time passes between\
                  \ two replacements. Never if not set."
                maxLength: 18
                type: "string"
                x-kubernetes-validations:
                - message: "agentRestartDelay takes a duration such as 2m or 10m,\
                    \ from 1s to 24h"
                  rule: "self.matches('^([0-9]{1,5}([.][0-9]{1,5})?(ms|s|m|h))+$')\
                    \ && duration(self) >= duration('1s') && duration(self) <= duration('24h')"
              clusterRef:
                description: "The cluster whose members are watched."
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
              drain:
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
                    - message: "drain.delay takes a duration such as 1s or 30s, at\
                        \ most 10m"
                      rule: "self.matches('^([0-9]{1,5}([.][0-9]{1,5})?(ms|s|m|h))+$')\
                        \ && duration(self) <= duration('10m')"
                type: "object"
              evidence:
                default:
                  minObservers: 2
                  nodeLease: "Ignore"
                  nodeReady: "Ignore"
                  probePort: 10250
                  addressTags: []
                description: "The evidence that a node is down. All of it must agree."
                properties:
                  addressTags:
                    description: "Tags of the member with further IP addresses of\
                      \ its node, such as of a storage network. The node is down only\
                      \ if probePort is silent there as well, and has answered there\
                      \ before: no Lease can replace that."
                    items:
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
                  nodeLease:
                    default: "Ignore"
                    description: "Stale: the node's Lease in namespace kube-node-lease\
                      \ must be overdue. Ignore: it need not be overdue, but a renewed\
                      \ Lease still proves that the kubelet is alive. Default: Ignore."
                    enum:
                    - "Ignore"
                    - "Stale"
                    type: "string"
                  nodeReady:
                    default: "Ignore"
                    description: "NotTrue: the node's condition Ready must be False\
                      \ or Unknown, which Kubernetes sets about 50 s after the kubelet\
                      \ has failed. Ignore: the condition does not matter. Default:\
                      \ Ignore."
                    enum:
                    - "Ignore"
                    - "NotTrue"
                    type: "string"
                  probePort:
                    default: 10250
                    description: "A TCP port of the node. Other agents must get no\
                      \ answer from it, not even a refused connection. If it is 0,\
                      \ or has never answered before, the node's Lease must be overdue\
                      \ instead. Default: 10250, the kubelet's."
                    format: "int32"
                    maximum: 65535
                    minimum: 0
                    type: "integer"
                type: "object"
              limits:
                default:
                  maxUnhealthy: "20%"
                  maxStartsPerMinute: 2
                  cooldown: "5m"
                description: "How much may be healed at once. Beyond these limits\
                  \ the operator only reports the failed nodes, in conditions and\
                  \ Events."
                properties:
                  cooldown:
                    default: "5m"
                    description: "How long after a healing the same node is not healed\
                      \ again. Default: 5m."
                    maxLength: 18
                    type: "string"
                    x-kubernetes-validations:
                    - message: "limits.cooldown takes a duration such as 30s or 5m,\
                        \ at most 24h"
                      rule: "self.matches('^([0-9]{1,5}([.][0-9]{1,5})?(ms|s|m|h))+$')\
                        \ && duration(self) <= duration('24h')"
                  maxStartsPerMinute:
                    default: 2
                    description: "How many healings may begin within a minute. Default:\
                      \ 2."
                    format: "int32"
                    maximum: 10
                    minimum: 1
                    type: "integer"
                  maxUnhealthy:
                    anyOf:
                    - type: "integer"
                    - type: "string"
                    default: "20%"
                    description: "How many of the selected nodes may be unhealthy\
                      \ at once: a number, or a percentage of them, rounded up. A\
                      \ node is unhealthy if its member has failed (unless only the\
                      \ agent crashed) or if it is being healed. Above the limit there\
                      \ is a storm: no healing begins or continues. Default: 20%."
                    x-kubernetes-int-or-string: true
                    x-kubernetes-validations:
                    - message: "limits.maxUnhealthy takes a number from 1, or a percentage\
                        \ such as 20%: with 0 nothing would ever be healed. To only\
                        \ watch, set mode: Observe"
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
              markPodsNotReady:
                default: true
                description: "Whether the operator marks a lost node's pods not ready\
                  \ at once, so that Services send them no requests. Other agents\
                  \ must agree that the member is lost, and get no answer from the\
                  \ machine at evidence.probePort. The limits do not apply. Default:\
                  \ true."
                type: "boolean"
              mode:
                default: "Observe"
                description: "Observe: only record in status what would be done; steps\
                  \ that were done before are still undone. Enforce: do the steps.\
                  \ Default: Observe."
                enum:
                - "Enforce"
                - "Observe"
                type: "string"
              recovery:
                default:
                  stableFor: "1m"
                description: "When the steps are undone."
                properties:
                  stableFor:
                    default: "1m"
                    description: "How long the member must be alive again before the\
                      \ steps are undone. Default: 1m."
                    maxLength: 18
                    type: "string"
                    x-kubernetes-validations:
                    - message: "recovery.stableFor takes a duration such as 30s or\
                        \ 5m, at most 24h"
                      rule: "self.matches('^([0-9]{1,5}([.][0-9]{1,5})?(ms|s|m|h))+$')\
                        \ && duration(self) <= duration('24h')"
                type: "object"
              selector:
                default: {}
                description: "Which members are watched, if they run on a node of\
                  \ this Kubernetes cluster. All of these if empty."
                properties:
                  nodes:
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
              setNodeCondition:
                default: true
                description: "Whether the operator sets the condition SerfReachable\
                  \ of nodes, for other tools: True if a node is alive, False if all\
                  \ evidence says that it is down. The limits do not apply. Default:\
                  \ true."
                type: "boolean"
              steps:
                default: []
                description: "The steps, in this order; they are undone in reverse\
                  \ order when the member is back. If the policy changes, a running\
                  \ healing keeps its steps. Without steps the policy only reports."
                items:
                  properties:
                    cordon:
                      description: "Makes the node unschedulable, as kubectl cordon\
                        \ does. Before that, the cluster gets the user event drain,\
                        \ see spec.drain."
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
                        \ within their PodDisruptionBudgets, and without pods of DaemonSets.\
                        \ If a budget forbids an eviction, the operator tries again\
                        \ until the timeout."
                      type: "object"
                    job:
                      description: "Runs a Job and waits until it has succeeded. The\
                        \ Job is stopped after the timeout."
                      properties:
                        template:
                          description: "The Job's pod template, as in spec.template\
                            \ of a Job. Its containers get the environment variables\
                            \ KSERF_NODE, KSERF_MEMBER and KSERF_ADDRESS, and run\
                            \ on another node. The status omits the template."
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
                                  \ to Never, or to OnFailure to have containers that\
                                  \ fail started again"
                                rule: "has(self.restartPolicy) && self.restartPolicy\
                                  \ in ['Never', 'OnFailure']"
                          required:
                          - "spec"
                          type: "object"
                          x-kubernetes-preserve-unknown-fields: true
                      type: "object"
                    machine:
                      description: "Deletes the node's Machine of Cluster API, if\
                        \ a MachineSet makes a new one. Skipped if a job or webhook\
                        \ before it has not succeeded. It cannot be undone."
                      type: "object"
                    outOfService:
                      description: "Releases the node's pods and volumes: adds the\
                        \ taint node.kubernetes.io/out-of-service, and deletes the\
                        \ pods that do not tolerate it without waiting for their kubelet.\
                        \ Skipped if a job or webhook before it has not succeeded."
                      properties:
                        acceptDataLoss:
                          description: "Must be true, to accept this risk: if the\
                            \ machine still runs, two machines may write to the same\
                            \ volume."
                          type: "boolean"
                      type: "object"
                      x-kubernetes-validations:
                      - message: "outOfService harms data if the machine still runs,\
                          \ as two machines then write to its volumes. If steps before\
                          \ it turn the machine off, or you accept that, set outOfService.acceptDataLoss:\
                          \ true"
                        rule: "has(self.acceptDataLoss) && self.acceptDataLoss"
                    taint:
                      description: "Adds a taint to the node."
                      properties:
                        effect:
                          description: "NoSchedule: no new pods. PreferNoSchedule:\
                            \ new pods only if no other node fits. NoExecute: pods\
                            \ that do not tolerate the taint are evicted."
                          enum:
                          - "NoExecute"
                          - "NoSchedule"
                          - "PreferNoSchedule"
                          type: "string"
                        key:
                          description: "The taint's key, such as kserf.io/unreachable."
                          maxLength: 253
                          type: "string"
                          x-kubernetes-validations:
                          - message: "taint.key takes a name such as kserf.io/unreachable;\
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
                      required:
                      - "effect"
                      - "key"
                      type: "object"
                    timeout:
                      description: "How long the operator tries the step. After that\
                        \ the step has failed, and the next one begins. Default: 2m."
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
                              \ TLS anybody on the way could change what is asked\
                              \ for. http is for the operator's own host only, such\
                              \ as http://127.0.0.1:8080"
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
                      \ make a step of each thing to be done"
                    rule: "[has(self.taint), has(self.cordon), has(self.event), has(self.outOfService),\
                      \ has(self.evict), has(self.job), has(self.webhook), has(self.machine)].filter(given,\
                      \ given).size() == 1"
                maxItems: 8
                type: "array"
                x-kubernetes-list-type: "atomic"
                x-kubernetes-validations:
                - message: "a step job needs job.template: a pod template, as in spec.template\
                    \ of a Job"
                  rule: "self.all(step, !has(step.job) || has(step.job.template))"
              trigger:
                default:
                  status: "Failed"
                  duration: "0s"
                description: "When a healing begins."
                properties:
                  duration:
                    default: "0s"
                    description: "How long the member must have this status before\
                      \ a healing begins. Default: 0s."
                    maxLength: 18
                    type: "string"
                    x-kubernetes-validations:
                    - message: "trigger.duration takes a duration such as 10s or 2m,\
                        \ at most 24h"
                      rule: "self.matches('^([0-9]{1,5}([.][0-9]{1,5})?(ms|s|m|h))+$')\
                        \ && duration(self) <= duration('24h')"
                  status:
                    default: "Failed"
                    description: "The member's status that begins a healing. Default:\
                      \ Failed."
                    enum:
                    - "Failed"
                    type: "string"
                type: "object"
            required:
            - "clusterRef"
            type: "object"
            x-kubernetes-validations:
            - message: "a step outOfService or machine needs a job or webhook before\
                \ it that turns the machine off, or evidence.nodeLease Stale: otherwise\
                \ the node's kubelet may still run"
              rule: "!self.steps.exists(step, has(step.outOfService) || has(step.machine))\
                \ || self.evidence.nodeLease == 'Stale' || (self.steps.exists(step,\
                \ has(step.job) || has(step.webhook)) && self.steps.map(step, has(step.job)\
                \ || has(step.webhook)).indexOf(true) < self.steps.map(step, has(step.outOfService)\
                \ || has(step.machine)).indexOf(true))"
            - message: "a step evict needs a step cordon before it, or a taint NoSchedule\
                \ or NoExecute: else the node gets its pods back"
              rule: "!self.steps.exists(step, has(step.evict)) || (self.steps.exists(step,\
                \ has(step.cordon) || (has(step.taint) && step.taint.effect != 'PreferNoSchedule'))\
                \ && self.steps.map(step, has(step.cordon) || (has(step.taint) &&\
                \ step.taint.effect != 'PreferNoSchedule')).indexOf(true) < self.steps.map(step,\
                \ has(step.evict)).indexOf(true))"
          status:
            default:
              observedGeneration: -1
            description: "The current state, written by the operator."
            properties:
              active:
                description: "Healings in progress."
                items:
                  properties:
                    controlPlane:
                      description: "True if it is a node of the control plane."
                      type: "boolean"
                    failureTime:
                      description: "When the member failed, as the operator saw it."
                      format: "date-time"
                      type: "string"
                    node:
                      description: "Name of the node."
                      type: "string"
                    reason:
                      description: "The evidence for the healing, with its age at\
                        \ that time."
                      type: "string"
                    startTime:
                      description: "When the healing began."
                      format: "date-time"
                      type: "string"
                    steps:
                      description: "The steps, as they were in the policy when the\
                        \ healing began."
                      items:
                        properties:
                          detail:
                            description: "The result of the step, or what it waits\
                              \ for."
                            type: "string"
                          startTime:
                            description: "When the step began, or when undoing it\
                              \ began."
                            format: "date-time"
                            type: "string"
                          state:
                            description: "Pending: not begun yet. Running: in progress\
                              \ until it succeeds or its timeout is over. Done: succeeded,\
                              \ and can be undone. AlreadyPresent: its effect existed\
                              \ before, and stays. Failed: not done in time, or skipped.\
                              \ Reverting: being undone. Reverted: undone. DryRun:\
                              \ not done, because the policy only observes."
                            enum:
                            - "AlreadyPresent"
                            - "Done"
                            - "DryRun"
                            - "Failed"
                            - "Pending"
                            - "Reverted"
                            - "Reverting"
                            - "Running"
                            type: "string"
                          step:
                            description: "The step, as in the policy."
                            properties:
                              cordon:
                                description: "Makes the node unschedulable, as kubectl\
                                  \ cordon does. Before that, the cluster gets the\
                                  \ user event drain, see spec.drain."
                                type: "object"
                              event:
                                description: "Sends a user event to the cluster, with\
                                  \ a SerfEvent."
                                properties:
                                  name:
                                    description: "The user event's name, such as node-lost."
                                    maxLength: 128
                                    minLength: 1
                                    type: "string"
                                  payload:
                                    description: "The event's payload. $(KSERF_NODE),\
                                      \ $(KSERF_MEMBER) and $(KSERF_ADDRESS) are replaced\
                                      \ by the node's name, the member's name and\
                                      \ its IP address. The node's name if not set."
                                    maxLength: 256
                                    type: "string"
                                  undoName:
                                    description: "Name of a user event with the same\
                                      \ payload that is sent when the member is back.\
                                      \ None if not set."
                                    maxLength: 128
                                    minLength: 1
                                    type: "string"
                                required:
                                - "name"
                                type: "object"
                              evict:
                                description: "Evicts the node's pods, as kubectl drain\
                                  \ does: within their PodDisruptionBudgets, and without\
                                  \ pods of DaemonSets. If a budget forbids an eviction,\
                                  \ the operator tries again until the timeout."
                                type: "object"
                              job:
                                description: "Runs a Job and waits until it has succeeded.\
                                  \ The Job is stopped after the timeout."
                                type: "object"
                              machine:
                                description: "Deletes the node's Machine of Cluster\
                                  \ API, if a MachineSet makes a new one. Skipped\
                                  \ if a job or webhook before it has not succeeded.\
                                  \ It cannot be undone."
                                type: "object"
                              outOfService:
                                description: "Releases the node's pods and volumes:\
                                  \ adds the taint node.kubernetes.io/out-of-service,\
                                  \ and deletes the pods that do not tolerate it without\
                                  \ waiting for their kubelet. Skipped if a job or\
                                  \ webhook before it has not succeeded."
                                properties:
                                  acceptDataLoss:
                                    description: "Must be true, to accept this risk:\
                                      \ if the machine still runs, two machines may\
                                      \ write to the same volume."
                                    type: "boolean"
                                type: "object"
                              taint:
                                description: "Adds a taint to the node."
                                properties:
                                  effect:
                                    description: "NoSchedule: no new pods. PreferNoSchedule:\
                                      \ new pods only if no other node fits. NoExecute:\
                                      \ pods that do not tolerate the taint are evicted."
                                    enum:
                                    - "NoExecute"
                                    - "NoSchedule"
                                    - "PreferNoSchedule"
                                    type: "string"
                                  key:
                                    description: "The taint's key, such as kserf.io/unreachable."
                                    maxLength: 253
                                    type: "string"
                                  value:
                                    description: "The taint's value. None if not set."
                                    maxLength: 63
                                    type: "string"
                                required:
                                - "effect"
                                - "key"
                                type: "object"
                              timeout:
                                description: "How long the operator tries the step.\
                                  \ After that the step has failed, and the next one\
                                  \ begins. Default: 2m."
                                maxLength: 18
                                type: "string"
                              webhook:
                                description: "Sends a signed request until the answer\
                                  \ is a success. When the member is back, another\
                                  \ request reports that."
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
                                required:
                                - "secretRef"
                                - "url"
                                type: "object"
                            type: "object"
                        type: "object"
                      type: "array"
                      x-kubernetes-list-type: "atomic"
                    zone:
                      description: "The node's zone, if it has one."
                      type: "string"
                  type: "object"
                type: "array"
                x-kubernetes-list-type: "atomic"
              conditions:
                description: "Ready: the policy is active. HealingAllowed: a node\
                  \ that is down would be healed. StormActive: more nodes are unhealthy\
                  \ than limits.maxUnhealthy allows, so no healing begins or continues.\
                  \ StepsUsable: a preflight check of the steps found no problem.\
                  \ NodesReported: the condition of nodes and the readiness of their\
                  \ pods could be written. Reconciling: the operator is not finished,\
                  \ or waits for something. Stalled: it cannot finish until you change\
                  \ something."
                items:
                  properties:
                    lastTransitionTime:
                      description: "When status last changed."
                      format: "date-time"
                      type: "string"
                    message:
                      description: "The reason as a sentence: what is wrong, where,\
                        \ and what to do."
                      maxLength: 32768
                      type: "string"
                    observedGeneration:
                      description: "The generation of the spec that this is about."
                      format: "int64"
                      type: "integer"
                    reason:
                      description: "The reason for the status, as one word for programs."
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
              history:
                description: "Finished healings, the newest first: the last 20, and\
                  \ all that still count for limits.maxStartsPerMinute and limits.cooldown."
                items:
                  properties:
                    completionTime:
                      description: "When the last step was undone, or the node was\
                        \ gone."
                      format: "date-time"
                      type: "string"
                    node:
                      description: "Name of the node."
                      type: "string"
                    outcome:
                      description: "Recovered: the member came back, and all steps\
                        \ are undone. NodeGone: the Node was deleted. Released: the\
                        \ policy no longer covers the node, because it is not selected,\
                        \ its member has left while its kubelet is alive, or the SerfCluster\
                        \ was deleted; all steps are undone. AgentRestarted: only\
                        \ the agent had failed, and its pod was replaced."
                      enum:
                      - "AgentRestarted"
                      - "NodeGone"
                      - "Recovered"
                      - "Released"
                      type: "string"
                    reason:
                      description: "The evidence for the healing."
                      type: "string"
                    startTime:
                      description: "When the healing began."
                      format: "date-time"
                      type: "string"
                    steps:
                      description: "The result of each step, one line each."
                      items:
                        type: "string"
                      type: "array"
                      x-kubernetes-list-type: "atomic"
                  type: "object"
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
                description: "Nodes whose pods are marked not ready, see markPodsNotReady.\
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
                description: "Up to 20 failed nodes that are not being healed, or\
                  \ whose healing is paused, with the reason."
                items:
                  properties:
                    blockedBy:
                      description: "What prevents the healing of a node that is down:\
                        \ Paused, Exempt, Storm, ZoneLimit, ControlPlane, StartRate\
                        \ or Cooldown."
                      type: "string"
                    diagnosis:
                      description: "The operator's diagnosis: Pending, Unconfirmed,\
                        \ AgentDown, Partitioned, NodeDown, or InsufficientData if\
                        \ it has none."
                      type: "string"
                    lastTransitionTime:
                      description: "When diagnosis or blockedBy last changed."
                      format: "date-time"
                      type: "string"
                    node:
                      description: "Name of the node."
                      type: "string"
                    reason:
                      description: "The evidence or the numbers for this, as they\
                        \ were at lastTransitionTime."
                      type: "string"
                  type: "object"
                maxItems: 20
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
