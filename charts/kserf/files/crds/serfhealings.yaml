# Generated from the Java types in crds: see CrdManifestsTest.
apiVersion: "apiextensions.k8s.io/v1"
kind: "CustomResourceDefinition"
metadata:
  labels:
    app.kubernetes.io/part-of: "kserf"
  name: "serfhealings.kserf.io"
spec:
  conversion:
    strategy: "None"
  group: "kserf.io"
  names:
    kind: "SerfHealing"
    listKind: "SerfHealingList"
    plural: "serfhealings"
    shortNames:
    - "sheal"
    singular: "serfhealing"
  scope: "Cluster"
  versions:
  - additionalPrinterColumns:
    - jsonPath: ".spec.node.name"
      name: "Node"
      type: "string"
    - jsonPath: ".spec.mode"
      name: "Mode"
      type: "string"
    - jsonPath: ".status.diagnosis"
      name: "Diagnosis"
      type: "string"
    - jsonPath: ".status.currentStep"
      name: "Step"
      type: "string"
    - jsonPath: ".status.conditions[?(@.type==\"Ready\")].status"
      name: "Ready"
      type: "string"
    - jsonPath: ".status.conditions[?(@.type==\"Ready\")].reason"
      name: "Reason"
      type: "string"
    - jsonPath: ".metadata.creationTimestamp"
      name: "Age"
      type: "date"
    - jsonPath: ".spec.policy.name"
      name: "Policy"
      priority: 1
      type: "string"
    name: "v1alpha1"
    schema:
      openAPIV3Schema:
        description: "The healing of one node. The operator creates it for a SerfHealingPolicy\
          \ when the node is down, runs its steps, and undoes them when the node is\
          \ back. If you delete it, its steps are undone. Finished SerfHealings are\
          \ the history of the policy."
        properties:
          spec:
            description: "The desired state."
            properties:
              address:
                description: "The IP address of the node."
                maxLength: 64
                type: "string"
              announce:
                description: "A copy of the policy's spec.announce."
                properties:
                  delay:
                    default: "1s"
                    description: "How long the operator waits between the user event\
                      \ drain and the step cordon, so that handlers can react. Default:\
                      \ 1s."
                    maxLength: 18
                    type: "string"
                type: "object"
              cause:
                description: "Why the node was degraded, as in the reason of its condition\
                  \ SerfDegraded. The cause decides which evidence ends the healing."
                maxLength: 64
                type: "string"
              clusterRef:
                description: "The SerfCluster of the policy. Jobs, Secrets and SerfEvents\
                  \ of the steps are in its namespace."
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
              controlPlane:
                description: "Whether the node is part of the control plane."
                type: "boolean"
              diagnosis:
                default: "NodeDown"
                description: "NodeDown or Degraded. The steps run only while the node\
                  \ has this diagnosis. Default: NodeDown."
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
              evidence:
                description: "The evidence for the diagnosis."
                maxLength: 4096
                type: "string"
              failureTime:
                description: "The time since which the node has shown no sign of life,\
                  \ or has been degraded."
                format: "date-time"
                maxLength: 64
                pattern: "^[-0-9]+T[:0-9]+([.][0-9]{1,9})?(Z|[-+](0[0-9]|1[0-4]):[0-5][0-9])$"
                type: "string"
              lastHeartbeatTime:
                description: "When the operator last saw the node's kubelet renew\
                  \ its Lease, by the same clock as failureTime. Not set if the operator\
                  \ has seen no renewal since it started or last lost contact with\
                  \ the cluster."
                format: "date-time"
                maxLength: 64
                pattern: "^[-0-9]+T[:0-9]+([.][0-9]{1,9})?(Z|[-+](0[0-9]|1[0-4]):[0-5][0-9])$"
                type: "string"
              mode:
                description: "The mode of the policy. In mode Observe, the steps are\
                  \ only recorded."
                enum:
                - "Enforce"
                - "Observe"
                type: "string"
              node:
                description: "The Node. A later Node of the same name is never touched."
                properties:
                  name:
                    description: "The name of the object."
                    maxLength: 253
                    type: "string"
                  uid:
                    description: "The UID of the object."
                    maxLength: 128
                    type: "string"
                required:
                - "name"
                - "uid"
                type: "object"
              policy:
                description: "The SerfHealingPolicy that has started the healing."
                properties:
                  name:
                    description: "The name of the object."
                    maxLength: 253
                    type: "string"
                  uid:
                    description: "The UID of the object."
                    maxLength: 128
                    type: "string"
                required:
                - "name"
                - "uid"
                type: "object"
              startTime:
                description: "When the operator decided to heal the node, by the same\
                  \ clock as failureTime."
                format: "date-time"
                maxLength: 64
                pattern: "^[-0-9]+T[:0-9]+([.][0-9]{1,9})?(Z|[-+](0[0-9]|1[0-4]):[0-5][0-9])$"
                type: "string"
              steps:
                description: "A copy of the policy's steps."
                items:
                  properties:
                    after:
                      description: "How long the node must have shown no sign of life,\
                        \ counted from the failure of its member, before this step\
                        \ and all later steps run. Required for the first step that\
                        \ cannot be undone."
                      maxLength: 18
                      type: "string"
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
                              required:
                              - "secretRef"
                              - "url"
                              type: "object"
                          type: "object"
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
                                required:
                                - "secretRef"
                                - "url"
                                type: "object"
                            type: "object"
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
                        value:
                          description: "The taint's value. None if not set."
                          maxLength: 63
                          type: "string"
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
                      required:
                      - "secretRef"
                      - "url"
                      type: "object"
                  type: "object"
                maxItems: 8
                type: "array"
                x-kubernetes-list-type: "atomic"
            required:
            - "address"
            - "announce"
            - "clusterRef"
            - "evidence"
            - "failureTime"
            - "mode"
            - "node"
            - "policy"
            - "startTime"
            - "steps"
            type: "object"
            x-kubernetes-validations:
            - message: "the spec of a SerfHealing cannot change: delete it to undo\
                \ its steps, or hold it with the annotation kserf.io/paused on its\
                \ Node"
              rule: "self == oldSelf"
          status:
            default:
              observedGeneration: -1
            description: "The current state, written by the operator."
            properties:
              blockedBy:
                description: "What prevents the next step although the node is down."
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
              completionTime:
                description: "When the healing ended."
                format: "date-time"
                pattern: "^[-0-9]+T[:0-9]+([.][0-9]{1,9})?(Z|[-+](0[0-9]|1[0-4]):[0-5][0-9])$"
                type: "string"
              conditions:
                description: "Ready: all steps have succeeded and their replacement\
                  \ pods work, or the healing has ended. Otherwise the message says\
                  \ what the healing waits for. Reconciling: the operator is still\
                  \ working or waiting. Stalled: the operator cannot finish until\
                  \ you change something."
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
              currentStep:
                description: "The step that is running or being undone, or that comes\
                  \ next."
                type: "string"
              diagnosis:
                description: "The current diagnosis of the node, or the last one before\
                  \ the healing finished."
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
              observedGeneration:
                description: "The generation of the spec that this status is about."
                format: "int64"
                type: "integer"
              outcome:
                description: "How the healing ended. Recovered: the node came back,\
                  \ and all steps are undone. NodeGone: the Node was deleted or replaced.\
                  \ Released: the policy no longer covers the node, and all steps\
                  \ are undone."
                enum:
                - "NodeGone"
                - "Recovered"
                - "Released"
                type: "string"
              pendingReplacements:
                description: "The ReplicaSets whose replacement pods do not work yet."
                items:
                  properties:
                    message:
                      description: "The new pod and what keeps it from working, such\
                        \ as the scheduler's reason."
                      type: "string"
                    namespace:
                      description: "The namespace of the ReplicaSet."
                      type: "string"
                    replicaSet:
                      description: "The name of the ReplicaSet."
                      type: "string"
                  required:
                  - "message"
                  - "namespace"
                  - "replicaSet"
                  type: "object"
                maxItems: 32
                type: "array"
                x-kubernetes-list-type: "atomic"
              skippedPods:
                description: "The node's pods that an action has left alone, counted\
                  \ by reason, as of the action's latest decision."
                items:
                  properties:
                    action:
                      description: "The action: markPodsNotReady, replacePods or evict."
                      type: "string"
                    count:
                      description: "The number of pods."
                      format: "int32"
                      type: "integer"
                    examples:
                      description: "Up to three of the pods, as namespace/name."
                      items:
                        type: "string"
                      maxItems: 3
                      type: "array"
                      x-kubernetes-list-type: "atomic"
                    message:
                      description: "The reason as a sentence, with the setting that\
                        \ would change it, if any."
                      type: "string"
                    reason:
                      description: "The reason in one word, such as EmptyDir."
                      type: "string"
                  required:
                  - "action"
                  - "count"
                  - "message"
                  - "reason"
                  type: "object"
                maxItems: 64
                type: "array"
                x-kubernetes-list-type: "atomic"
              steps:
                description: "The progress of each step of the spec."
                items:
                  properties:
                    attempted:
                      description: "Whether the result of an attempt has been recorded\
                        \ since the step, or its undoing, last started."
                      type: "boolean"
                    message:
                      description: "The result of the step, or what it waits for."
                      type: "string"
                    name:
                      description: "The step in a few words."
                      type: "string"
                    phase:
                      description: "Pending: not started yet. Running: in progress\
                        \ until it succeeds or its timeout is over. Done: succeeded.\
                        \ AlreadyPresent: its effect existed before, and stays. Failed:\
                        \ not done in time. Reverting: being undone. Reverted: undone.\
                        \ DryRun: not done, because the policy only observes."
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
                    retryTime:
                      description: "When a step that has failed is tried again, if\
                        \ the node is still down."
                      format: "date-time"
                      pattern: "^[-0-9]+T[:0-9]+([.][0-9]{1,9})?(Z|[-+](0[0-9]|1[0-4]):[0-5][0-9])$"
                      type: "string"
                    startTime:
                      description: "When the step started."
                      format: "date-time"
                      pattern: "^[-0-9]+T[:0-9]+([.][0-9]{1,9})?(Z|[-+](0[0-9]|1[0-4]):[0-5][0-9])$"
                      type: "string"
                    undoTime:
                      description: "When the operator started to undo the step."
                      format: "date-time"
                      pattern: "^[-0-9]+T[:0-9]+([.][0-9]{1,9})?(Z|[-+](0[0-9]|1[0-4]):[0-5][0-9])$"
                      type: "string"
                  required:
                  - "name"
                  - "phase"
                  type: "object"
                maxItems: 8
                type: "array"
                x-kubernetes-list-type: "atomic"
            type: "object"
        required:
        - "spec"
        type: "object"
    selectableFields:
    - jsonPath: ".spec.node.name"
    - jsonPath: ".spec.policy.name"
    served: true
    storage: true
    subresources:
      status: {}
