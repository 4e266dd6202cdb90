# Generated from the Java types in crds: see CrdManifestsTest.
apiVersion: "apiextensions.k8s.io/v1"
kind: "CustomResourceDefinition"
metadata:
  labels:
    app.kubernetes.io/part-of: "kserf"
  name: "serffences.kserf.io"
spec:
  conversion:
    strategy: "None"
  group: "kserf.io"
  names:
    kind: "SerfFence"
    listKind: "SerfFenceList"
    plural: "serffences"
    shortNames:
    - "sf"
    singular: "serffence"
  scope: "Cluster"
  versions:
  - additionalPrinterColumns:
    - jsonPath: ".spec.node.name"
      name: "Node"
      type: "string"
    - jsonPath: ".status.phase"
      name: "Phase"
      type: "string"
    - jsonPath: ".status.turnedOff"
      name: "Turned Off"
      type: "boolean"
    - jsonPath: ".status.waitingFor"
      name: "Waiting For"
      type: "string"
    - jsonPath: ".metadata.creationTimestamp"
      name: "Age"
      type: "date"
    - jsonPath: ".status.conditions[?(@.type==\"Ready\")].message"
      name: "Message"
      priority: 1
      type: "string"
    name: "v1alpha1"
    schema:
      openAPIV3Schema:
        description: "The fence of one node: the operator turns the machine off, releases\
          \ its Leases, pods and volumes, and turns it on again. The step fence of\
          \ a SerfHealing creates it. A Node has at most one unfinished SerfFence.\
          \ If you delete it, it stays until a machine that it has turned off is on\
          \ again."
        properties:
          spec:
            description: "The desired state."
            properties:
              after:
                description: "How long the node must have been down before the machine\
                  \ is turned off."
                maxLength: 32
                type: "string"
              clusterRef:
                description: "The SerfCluster of the policy. Jobs and Secrets are\
                  \ in its namespace."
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
                description: "The evidence that the node is down."
                maxLength: 4096
                type: "string"
              fence:
                description: "A copy of the step's fence."
                properties:
                  acceptShutdownTaint:
                    description: "Whether the cloud controller's taint node.cloudprovider.kubernetes.io/shutdown\
                      \ proves that the machine is off. The operator removes a taint\
                      \ that may be older than the failure, and waits until the cloud\
                      \ controller adds it again. Set this only if your cloud does\
                      \ not report a machine as shut down while it is still stopping.\
                      \ Default: false."
                    type: "boolean"
                  allowControlPlane:
                    description: "Whether a control plane node may be turned off.\
                      \ The API servers of most control plane nodes must then be ready\
                      \ without it. Default: false."
                    type: "boolean"
                  beforeRelease:
                    description: "A Job or webhook that runs while the machine is\
                      \ off, before its pods are released. If it fails or times out,\
                      \ the pods are released anyway."
                    properties:
                      job:
                        description: "Runs a Job, and waits until it has succeeded."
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
                      webhook:
                        description: "Sends the signed event io.kserf.node.off until\
                          \ the answer is a success."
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
                  methods:
                    description: "The methods, which are tried in turn until one proves\
                      \ that the machine is off. Without methods or acceptShutdownTaint,\
                      \ the SerfFence waits until a user confirms that the machine\
                      \ is off."
                    items:
                      properties:
                        fenceAgent:
                          description: "A Job runs one of the ClusterLabs fence agents,\
                            \ for IPMI, power distribution units, hypervisors or clouds."
                          properties:
                            image:
                              description: "The image with the fence agents. Default:\
                                \ kserf-fence-agents, from the registry and with the\
                                \ tag of the operator's default agent image."
                              maxLength: 1024
                              minLength: 1
                              type: "string"
                            name:
                              description: "The name of the fence agent, such as fence_ipmilan."
                              maxLength: 64
                              pattern: "^fence_[a-z0-9_]+$"
                              type: "string"
                            nodeSelector:
                              additionalProperties:
                                type: "string"
                              description: "The labels of the nodes on which the Jobs\
                                \ run, such as the control plane nodes. Choose nodes\
                                \ that you trust: their kubelets read the Secrets\
                                \ of all nodes, and report whether a machine is off."
                              maxProperties: 8
                              minProperties: 1
                              type: "object"
                            plugFrom:
                              description: "The source of the parameter plug, which\
                                \ selects the machine: the Node's name, or the part\
                                \ of its providerID after the last slash. The fence\
                                \ agent must list that machine under the Node's name,\
                                \ and no other Node may claim it."
                              enum:
                              - "NodeName"
                              - "ProviderID"
                              type: "string"
                            secretRef:
                              description: "The node's Secret, or with plugFrom the\
                                \ Secret of all nodes. Each key is a parameter of\
                                \ the fence agent, such as ip, username and password."
                              properties:
                                name:
                                  description: "The name of the Secret, in which $(KSERF_NODE)\
                                    \ stands for the node's name, such as bmc-$(KSERF_NODE)."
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
                          description: "A Job of your own, which must succeed only\
                            \ if the machine is off, and must not start to act after\
                            \ the Unix time in KSERF_NOT_AFTER."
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
                              required:
                              - "spec"
                              type: "object"
                              x-kubernetes-preserve-unknown-fields: true
                          required:
                          - "template"
                          type: "object"
                        redfish:
                          description: "The operator itself turns the machine off\
                            \ through its BMC, and waits until the BMC reports PowerState\
                            \ Off."
                          properties:
                            secretRef:
                              description: "The node's Secret, with the keys url,\
                                \ username and password. Optional keys: tls.crt pins\
                                \ the BMC's certificate, ca.crt replaces the public\
                                \ CAs, system names the Redfish system instead of\
                                \ finding it by its UUID, and uuid replaces the Node's\
                                \ systemUUID."
                              properties:
                                name:
                                  description: "The name of the Secret, in which $(KSERF_NODE)\
                                    \ stands for the node's name, such as bmc-$(KSERF_NODE)."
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
                          description: "A webhook of your own, which gets the event\
                            \ io.kserf.node.fence. It must respond with a success\
                            \ only if the machine is off, and must not start to act\
                            \ after the Unix time in data.notAfter."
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
                          required:
                          - "secretRef"
                          - "url"
                          type: "object"
                      type: "object"
                    maxItems: 4
                    type: "array"
                    x-kubernetes-list-type: "atomic"
                type: "object"
              healing:
                description: "The SerfHealing that has requested the fence."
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
                description: "The SerfHealingPolicy whose diagnosis and limits apply."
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
              restartsDelay:
                description: "Whether the delay counts only from startTime, as it\
                  \ does if the step has had another SerfFence before."
                type: "boolean"
              startTime:
                description: "When the fence was requested."
                format: "date-time"
                maxLength: 64
                pattern: "^[-0-9]+T[:0-9]+([.][0-9]{1,9})?(Z|[-+](0[0-9]|1[0-4]):[0-5][0-9])$"
                type: "string"
              timeout:
                description: "The timeout of the step."
                maxLength: 18
                type: "string"
            required:
            - "after"
            - "clusterRef"
            - "evidence"
            - "fence"
            - "healing"
            - "node"
            - "policy"
            - "startTime"
            - "timeout"
            type: "object"
            x-kubernetes-validations:
            - message: "the spec of a SerfFence cannot change: to stop it, annotate\
                \ it with kserf.io/taken-over=true"
              rule: "self == oldSelf"
          status:
            default:
              observedGeneration: -1
            description: "The current state, written by the operator."
            properties:
              blocked:
                description: "Whether a rule forbids turning the machine off, and\
                  \ restarts the delay when it ends."
                type: "boolean"
              bootID:
                description: "The node's boot ID when the machine was proven to be\
                  \ off."
                type: "string"
              conditions:
                description: "Ready: the fence has ended. Otherwise the message says\
                  \ what the fence waits for. Reconciling: the operator is still working\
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
              delayStartTime:
                description: "When the delay last started again, because a block had\
                  \ ended."
                format: "date-time"
                pattern: "^[-0-9]+T[:0-9]+([.][0-9]{1,9})?(Z|[-+](0[0-9]|1[0-4]):[0-5][0-9])$"
                type: "string"
              failureTime:
                description: "The time since which the node had shown no sign of life\
                  \ when the machine was proven to be off."
                format: "date-time"
                pattern: "^[-0-9]+T[:0-9]+([.][0-9]{1,9})?(Z|[-+](0[0-9]|1[0-4]):[0-5][0-9])$"
                type: "string"
              hookEndTime:
                description: "When beforeRelease ended."
                format: "date-time"
                pattern: "^[-0-9]+T[:0-9]+([.][0-9]{1,9})?(Z|[-+](0[0-9]|1[0-4]):[0-5][0-9])$"
                type: "string"
              hookMessage:
                description: "The result of beforeRelease, once it has ended."
                type: "string"
              hookStartTime:
                description: "When beforeRelease started."
                format: "date-time"
                pattern: "^[-0-9]+T[:0-9]+([.][0-9]{1,9})?(Z|[-+](0[0-9]|1[0-4]):[0-5][0-9])$"
                type: "string"
              leaseRenewTime:
                description: "The renewTime of the node's Lease while the node is\
                  \ away. Another value shows that the machine runs."
                format: "date-time"
                pattern: "^[-0-9]+T[:0-9]+([.][0-9]{1,9})?(Z|[-+](0[0-9]|1[0-4]):[0-5][0-9])$"
                type: "string"
              methods:
                description: "The state of each method."
                items:
                  properties:
                    attemptTime:
                      description: "When the running action started, or when the last\
                        \ Job or failed attempt ended."
                      format: "date-time"
                      pattern: "^[-0-9]+T[:0-9]+([.][0-9]{1,9})?(Z|[-+](0[0-9]|1[0-4]):[0-5][0-9])$"
                      type: "string"
                    failures:
                      description: "The number of attempts in a row that may have\
                        \ failed because of a wrong password."
                      format: "int32"
                      type: "integer"
                    message:
                      description: "The last problem of the method."
                      type: "string"
                    offRequests:
                      description: "The number of requests to turn the machine off\
                        \ that may have reached it."
                      format: "int32"
                      type: "integer"
                    onTime:
                      description: "When the method reported On after another state.\
                        \ The delay starts again at this time."
                      format: "date-time"
                      pattern: "^[-0-9]+T[:0-9]+([.][0-9]{1,9})?(Z|[-+](0[0-9]|1[0-4]):[0-5][0-9])$"
                      type: "string"
                    power:
                      description: "The power state that the method reported last."
                      enum:
                      - "Off"
                      - "On"
                      - "Unknown"
                      type: "string"
                    requestTime:
                      description: "When the method was last asked to change the power\
                        \ state."
                      format: "date-time"
                      pattern: "^[-0-9]+T[:0-9]+([.][0-9]{1,9})?(Z|[-+](0[0-9]|1[0-4]):[0-5][0-9])$"
                      type: "string"
                    running:
                      description: "The action that is in progress."
                      enum:
                      - "Read"
                      - "TurnOff"
                      - "TurnOn"
                      type: "string"
                    secretVersion:
                      description: "The resourceVersion of the Secret with which these\
                        \ attempts have failed."
                      type: "string"
                    verifiedSecret:
                      description: "The digest of the Secret that has reported the\
                        \ machine as on during this fence."
                      type: "string"
                  type: "object"
                maxItems: 4
                type: "array"
                x-kubernetes-list-type: "atomic"
              observedGeneration:
                description: "The generation of the spec that this status is about."
                format: "int64"
                type: "integer"
              phase:
                description: "The phase only moves forward, and may skip values. Requested:\
                  \ the machine is untouched. TurningOff: a request may have reached\
                  \ it. Off: it is proven to be off, and is being released. Released:\
                  \ it was released, and the operator does not turn it on. TurningOn:\
                  \ it has to be turned on. On: its node is not back yet. Done: the\
                  \ fence has ended."
                enum:
                - "Done"
                - "Off"
                - "On"
                - "Released"
                - "Requested"
                - "TurningOff"
                - "TurningOn"
                type: "string"
              phaseTime:
                description: "When the phase started."
                format: "date-time"
                pattern: "^[-0-9]+T[:0-9]+([.][0-9]{1,9})?(Z|[-+](0[0-9]|1[0-4]):[0-5][0-9])$"
                type: "string"
              provenBy:
                description: "The index of the method that has proven that the machine\
                  \ is off, from 0. Not set if the proof is the shutdown taint or\
                  \ the confirmation of a user."
                format: "int32"
                type: "integer"
              quorumLossTime:
                description: "Since when too few API servers have been ready to turn\
                  \ this control plane node off."
                format: "date-time"
                pattern: "^[-0-9]+T[:0-9]+([.][0-9]{1,9})?(Z|[-+](0[0-9]|1[0-4]):[0-5][0-9])$"
                type: "string"
              refusalTime:
                description: "Since when the taint or the deletion of a pod has been\
                  \ refused."
                format: "date-time"
                pattern: "^[-0-9]+T[:0-9]+([.][0-9]{1,9})?(Z|[-+](0[0-9]|1[0-4]):[0-5][0-9])$"
                type: "string"
              releaseFailure:
                description: "What still prevented the release at its timeout, when\
                  \ the machine had to be turned on."
                type: "string"
              releaseTime:
                description: "When the Leases, pods and volumes had been released."
                format: "date-time"
                pattern: "^[-0-9]+T[:0-9]+([.][0-9]{1,9})?(Z|[-+](0[0-9]|1[0-4]):[0-5][0-9])$"
                type: "string"
              returnTime:
                description: "When the node was first seen to be back."
                format: "date-time"
                pattern: "^[-0-9]+T[:0-9]+([.][0-9]{1,9})?(Z|[-+](0[0-9]|1[0-4]):[0-5][0-9])$"
                type: "string"
              turnedOff:
                description: "Whether a request of the operator may have turned the\
                  \ machine off."
                type: "boolean"
              untaintedTime:
                description: "With acceptShutdownTaint: a recent time after the last\
                  \ renewal of the node's Lease at which the Node did not have the\
                  \ shutdown taint."
                format: "date-time"
                pattern: "^[-0-9]+T[:0-9]+([.][0-9]{1,9})?(Z|[-+](0[0-9]|1[0-4]):[0-5][0-9])$"
                type: "string"
              waitingFor:
                description: "Evidence: a recent diagnosis and an overdue Lease. Delay:\
                  \ the step's after. Limit: the end of a storm, pause, cordon or\
                  \ other fence. Proof: a method or a cloud controller that reports\
                  \ the machine as off. Release: the hook, or the deletion of pods.\
                  \ Power: a method that reports the machine as on. Node: the node's\
                  \ return. User: an action of yours."
                enum:
                - "Delay"
                - "Evidence"
                - "Limit"
                - "Node"
                - "Power"
                - "Proof"
                - "Release"
                - "User"
                type: "string"
            type: "object"
        required:
        - "spec"
        type: "object"
    selectableFields:
    - jsonPath: ".spec.node.name"
    served: true
    storage: true
    subresources:
      status: {}
