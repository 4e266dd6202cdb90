# Generated from the Java types in crds: see CrdManifestsTest.
apiVersion: "apiextensions.k8s.io/v1"
kind: "CustomResourceDefinition"
metadata:
  labels:
    app.kubernetes.io/part-of: "kserf"
  name: "serfclusters.kserf.io"
spec:
  conversion:
    strategy: "None"
  group: "kserf.io"
  names:
    kind: "SerfCluster"
    categories:
    - "kserf"
    listKind: "SerfClusterList"
    plural: "serfclusters"
    shortNames:
    - "serf"
    singular: "serfcluster"
  scope: "Namespaced"
  versions:
  - additionalPrinterColumns:
    - jsonPath: ".status.conditions[?(@.type==\"Ready\")].status"
      name: "Ready"
      type: "string"
    - jsonPath: ".status.memberCounts.alive"
      name: "Alive"
      type: "integer"
    - jsonPath: ".status.memberCounts.failed"
      name: "Failed"
      type: "integer"
    - jsonPath: ".status.reason"
      name: "Reason"
      type: "string"
    - jsonPath: ".status.lastUpdateTime"
      name: "Updated"
      type: "date"
    - jsonPath: ".metadata.creationTimestamp"
      name: "Age"
      type: "date"
    - jsonPath: ".status.memberCounts.left"
      name: "Left"
      priority: 1
      type: "integer"
    - jsonPath: ".status.keys.primary"
      name: "Key"
      priority: 1
      type: "string"
    - jsonPath: ".status.seeds"
      name: "Seeds"
      priority: 1
      type: "string"
    name: "v1alpha1"
    schema:
      openAPIV3Schema:
        description: "A gossip cluster with one agent on every selected node. Its\
          \ status shows the members as most of the sampled agents see them. If you\
          \ delete it, the agents leave gracefully. With spec.spectate it has no agents,\
          \ and shows the members of a cluster that runs elsewhere."
        properties:
          spec:
            default: {}
            description: "The desired state."
            properties:
              agent:
                default:
                  resources:
                    requests:
                      cpu: "50m"
                      memory: "128Mi"
                    limits:
                      memory: "256Mi"
                  priorityClassName: "system-node-critical"
                  logLevel: "Info"
                  update:
                    maxUnavailable: "10%"
                    timeout: "5m"
                description: "How the agents run."
                properties:
                  handlers:
                    description: "Programs that every agent runs in its container\
                      \ on events and queries. The stock image has no shell or other\
                      \ programs: mount them with podTemplate.volumes."
                    items:
                      properties:
                        command:
                          description: "The program and its arguments. It gets the\
                            \ payload on standard input, and its output answers a\
                            \ query."
                          items:
                            maxLength: 1024
                            minLength: 1
                            type: "string"
                          maxItems: 32
                          minItems: 1
                          type: "array"
                          x-kubernetes-list-type: "atomic"
                        events:
                          description: "The events and queries for which the program\
                            \ runs."
                          items:
                            properties:
                              name:
                                description: "The name of the user event or query,\
                                  \ without a comma. If not set, all names match."
                                maxLength: 122
                                pattern: "^[^,]+$"
                                type: "string"
                              type:
                                description: "The type: a user event, a query, or\
                                  \ a change of a member."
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
                      required:
                      - "command"
                      - "events"
                      type: "object"
                    maxItems: 32
                    type: "array"
                    x-kubernetes-list-type: "atomic"
                  image:
                    description: "Container image of the agent. Defaults to the image\
                      \ of the operator's release."
                    maxLength: 512
                    minLength: 1
                    type: "string"
                    x-kubernetes-validations:
                    - message: "agent.image must not contain spaces: an example of\
                        \ an image is registry.example.com/kserf-agent:1.0"
                      rule: "!self.matches('[[:space:]]')"
                  imagePullSecrets:
                    description: "Secrets for pulling the agent image."
                    items:
                      properties:
                        name:
                          description: "The name of the Secret. A SerfHandler reads\
                            \ it from its own namespace, and other kinds from the\
                            \ namespace of the SerfCluster."
                          maxLength: 253
                          minLength: 1
                          type: "string"
                      required:
                      - "name"
                      type: "object"
                    maxItems: 8
                    type: "array"
                    x-kubernetes-list-type: "atomic"
                  logLevel:
                    default: "Info"
                    description: "The log level of the agents. Default: Info."
                    enum:
                    - "Debug"
                    - "Error"
                    - "Info"
                    - "Trace"
                    - "Warning"
                    type: "string"
                  podTemplate:
                    description: "Additions to the pods of the agents. A change restarts\
                      \ the agents. While it is set, only users who may create pods\
                      \ in this namespace can change the spec."
                    properties:
                      annotations:
                        additionalProperties:
                          maxLength: 4096
                          type: "string"
                        description: "Annotations of the pods. The operator's own\
                          \ annotations take precedence."
                        maxProperties: 32
                        type: "object"
                      env:
                        description: "Environment variables of the agent, which its\
                          \ handlers inherit."
                        items:
                          properties:
                            name:
                              description: "The name of the variable."
                              maxLength: 128
                              minLength: 1
                              type: "string"
                              x-kubernetes-validations:
                              - message: "the operator sets KSERF_NODE_NAME and KSERF_HOST_IP\
                                  \ itself"
                                rule: "!(self in ['KSERF_NODE_NAME', 'KSERF_HOST_IP'])"
                            value:
                              description: "The value of the variable. Pass a secret\
                                \ in a volume instead."
                              maxLength: 4096
                              type: "string"
                          required:
                          - "name"
                          - "value"
                          type: "object"
                        maxItems: 32
                        type: "array"
                        x-kubernetes-list-map-keys:
                        - "name"
                        x-kubernetes-list-type: "map"
                      labels:
                        additionalProperties:
                          maxLength: 63
                          type: "string"
                        description: "Labels of the pods. The operator's own labels\
                          \ take precedence."
                        maxProperties: 32
                        type: "object"
                      volumes:
                        description: "ConfigMaps and Secrets that are mounted in the\
                          \ agent's container. Their files are read-only and executable."
                        items:
                          properties:
                            configMapName:
                              description: "The name of a ConfigMap."
                              maxLength: 253
                              minLength: 1
                              type: "string"
                            mountPath:
                              description: "The directory that gets a file for each\
                                \ key."
                              maxLength: 256
                              type: "string"
                              x-kubernetes-validations:
                              - message: "mountPath takes an absolute path that hides\
                                  \ none of /etc/kserf, /opt/kserf and /tmp, such\
                                  \ as /opt/handlers"
                                rule: "self.matches('^(/[-_A-Za-z0-9][-_.A-Za-z0-9]*)+$')\
                                  \ && !self.matches('^/(tmp|(etc|opt)(/kserf(/.*)?)?)$')"
                            secretName:
                              description: "The name of a Secret."
                              maxLength: 253
                              minLength: 1
                              type: "string"
                          required:
                          - "mountPath"
                          type: "object"
                          x-kubernetes-validations:
                          - message: "a volume has exactly one of configMapName and\
                              \ secretName"
                            rule: "has(self.configMapName) != has(self.secretName)"
                        maxItems: 16
                        type: "array"
                        x-kubernetes-list-map-keys:
                        - "mountPath"
                        x-kubernetes-list-type: "map"
                    type: "object"
                  priorityClassName:
                    default: "system-node-critical"
                    description: "Priority class of the agent's pods. Use a high priority:\
                      \ if an agent is evicted or cannot be scheduled, its node looks\
                      \ failed. Default: system-node-critical."
                    maxLength: 253
                    type: "string"
                  resources:
                    default:
                      requests:
                        cpu: "50m"
                        memory: "128Mi"
                      limits:
                        memory: "256Mi"
                    description: "Compute resources of the agent's container. Default:\
                      \ requests of 50m CPU and 128Mi memory, and a limit of 256Mi\
                      \ memory."
                    properties:
                      limits:
                        additionalProperties:
                          anyOf:
                          - type: "integer"
                          - type: "string"
                          x-kubernetes-int-or-string: true
                        description: "Resources that the container cannot exceed,\
                          \ such as memory: 256Mi."
                        maxProperties: 16
                        type: "object"
                        x-kubernetes-validations:
                        - message: "resources are Kubernetes quantities, such as cpu:\
                            \ 50m or memory: 128Mi"
                          rule: "self.all(name, type(self[name]) != string || isQuantity(self[name]))"
                      requests:
                        additionalProperties:
                          anyOf:
                          - type: "integer"
                          - type: "string"
                          x-kubernetes-int-or-string: true
                        description: "Resources that the scheduler reserves for the\
                          \ container, such as cpu: 50m, memory: 128Mi."
                        maxProperties: 16
                        type: "object"
                        x-kubernetes-validations:
                        - message: "resources are Kubernetes quantities, such as cpu:\
                            \ 50m or memory: 128Mi"
                          rule: "self.all(name, type(self[name]) != string || isQuantity(self[name]))"
                    type: "object"
                    x-kubernetes-validations:
                    - message: "requests exceed limits: lower the request, or raise\
                        \ the limit of the same name"
                      rule: "!has(self.requests) || !has(self.limits) || ['cpu', 'memory'].all(name,\
                        \ !(name in self.requests) || !(name in self.limits) || !isQuantity(string(self.requests[name]))\
                        \ || !isQuantity(string(self.limits[name])) || !quantity(string(self.requests[name])).isGreaterThan(quantity(string(self.limits[name]))))"
                  tls:
                    description: "The issuer of the operator's and the agents' certificates.\
                      \ If not set, the operator issues them itself, with a certificate\
                      \ authority that is specific to this SerfCluster."
                    properties:
                      issuerRef:
                        description: "A cert-manager issuer with its own certificate\
                          \ authority, such as CA, Vault or Venafi, but not ACME.\
                          \ The operator requests two certificates from it: CLUSTER-agent-tls\
                          \ and CLUSTER-operator-tls. The previous certificates stay\
                          \ in use until the new ones are ready."
                        properties:
                          group:
                            default: "cert-manager.io"
                            description: "API group of the issuer's kind. Default:\
                              \ cert-manager.io."
                            maxLength: 253
                            minLength: 1
                            type: "string"
                          kind:
                            default: "Issuer"
                            description: "Kind of the issuer: Issuer (in the same\
                              \ namespace), ClusterIssuer, or the kind of an external\
                              \ issuer. Default: Issuer."
                            maxLength: 63
                            minLength: 1
                            type: "string"
                          name:
                            description: "Name of the issuer."
                            maxLength: 253
                            minLength: 1
                            type: "string"
                        required:
                        - "name"
                        type: "object"
                    required:
                    - "issuerRef"
                    type: "object"
                  update:
                    default:
                      maxUnavailable: "10%"
                      timeout: "5m"
                    description: "How agents are replaced when their image or settings\
                      \ change."
                    properties:
                      maxUnavailable:
                        anyOf:
                        - type: "integer"
                        - type: "string"
                        default: "10%"
                        description: "How many agents the operator may replace at\
                          \ the same time: a number, or a percentage of all agents,\
                          \ rounded up. These agents are always in the same zone (node\
                          \ label topology.kubernetes.io/zone). Default: 10%."
                        x-kubernetes-int-or-string: true
                        x-kubernetes-validations:
                        - message: "update.maxUnavailable takes a number from 1, or\
                            \ a percentage such as 10%"
                          rule: "type(self) == string ? self.matches('^([1-9][0-9]?|100)%$')\
                            \ : self >= 1 && self <= 5000"
                      timeout:
                        default: "5m"
                        description: "How long a replaced agent may take to become\
                          \ ready and alive in the cluster. After that, the Degraded\
                          \ condition names its node. The update continues when the\
                          \ agent is back or the settings change. Default: 5m."
                        maxLength: 18
                        type: "string"
                        x-kubernetes-validations:
                        - message: "update.timeout takes a duration of at least 1s,\
                            \ such as 90s or 5m"
                          rule: "self.matches('^([0-9]{1,5}([.][0-9]{1,5})?(ms|s|m|h))+$')\
                            \ && duration(self) >= duration('1s')"
                    type: "object"
                type: "object"
              allowedNamespaces:
                default:
                  from: "Same"
                description: "The namespaces whose SerfHandlers, SerfEvents and SerfQueries\
                  \ may refer to this SerfCluster. Pods in these namespaces can learn\
                  \ all members and receive all gossiped events. The namespace of\
                  \ the SerfCluster is always allowed."
                properties:
                  from:
                    default: "Same"
                    description: "Same allows only the namespace of the SerfCluster,\
                      \ All allows every namespace, and Selector also allows the namespaces\
                      \ that match the selector. Default: Same."
                    enum:
                    - "All"
                    - "Same"
                    - "Selector"
                    type: "string"
                  selector:
                    description: "Selects namespaces by their labels. The label kubernetes.io/metadata.name\
                      \ has the name of a namespace."
                    properties:
                      matchExpressions:
                        description: "Further requirements on an object's labels;\
                          \ all must hold."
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
                          - message: "operators In and NotIn need values, Exists and\
                              \ DoesNotExist take none"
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
                        description: "Labels that an object must have, with these\
                          \ values."
                        maxProperties: 32
                        type: "object"
                        x-kubernetes-validations:
                        - message: "this label is not valid: keys are like topology.kubernetes.io/zone,\
                            \ and values have letters, digits, '-', '_' and '.'"
                          rule: "self.all(key, key.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')\
                            \ && self[key].matches('^([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)?$'))"
                    type: "object"
                type: "object"
                x-kubernetes-validations:
                - message: "this field takes a selector if from is Selector, and no\
                    \ selector otherwise"
                  rule: "(self.from == 'Selector') == has(self.selector)"
              allowedServiceNamespaces:
                default:
                  from: "Same"
                description: "The namespaces whose SerfServices may refer to this\
                  \ SerfCluster, regardless of allowedNamespaces. A SerfService can\
                  \ expose any port of any member, so allow only namespaces that you\
                  \ would trust to write EndpointSlices. If a namespace is no longer\
                  \ allowed, its endpoints are removed within about 30 seconds. The\
                  \ namespace of the SerfCluster is always allowed."
                properties:
                  from:
                    default: "Same"
                    description: "Same allows only the namespace of the SerfCluster,\
                      \ All allows every namespace, and Selector also allows the namespaces\
                      \ that match the selector. Default: Same."
                    enum:
                    - "All"
                    - "Same"
                    - "Selector"
                    type: "string"
                  selector:
                    description: "Selects namespaces by their labels. The label kubernetes.io/metadata.name\
                      \ has the name of a namespace."
                    properties:
                      matchExpressions:
                        description: "Further requirements on an object's labels;\
                          \ all must hold."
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
                          - message: "operators In and NotIn need values, Exists and\
                              \ DoesNotExist take none"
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
                        description: "Labels that an object must have, with these\
                          \ values."
                        maxProperties: 32
                        type: "object"
                        x-kubernetes-validations:
                        - message: "this label is not valid: keys are like topology.kubernetes.io/zone,\
                            \ and values have letters, digits, '-', '_' and '.'"
                          rule: "self.all(key, key.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$')\
                            \ && self[key].matches('^([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)?$'))"
                    type: "object"
                type: "object"
                x-kubernetes-validations:
                - message: "this field takes a selector if from is Selector, and no\
                    \ selector otherwise"
                  rule: "(self.from == 'Selector') == has(self.selector)"
              encryption:
                default:
                  mode: "Managed"
                description: "How gossip is encrypted."
                properties:
                  allowUnencrypted:
                    description: "Must be true with mode Disabled: anyone who reaches\
                      \ the gossip port can then read and join the cluster."
                    type: "boolean"
                  mode:
                    default: "Managed"
                    description: "Managed: the operator generates the keys and stores\
                      \ them in a Secret. Secret: the keys come from secretRef. Disabled:\
                      \ gossip is not encrypted; see allowUnencrypted. You can change\
                      \ the mode without restarting the agents, but members outside\
                      \ Kubernetes must leave during a change from or to Disabled:\
                      \ see status.encryption and the KeyringSynced condition. Default:\
                      \ Managed."
                    enum:
                    - "Disabled"
                    - "Managed"
                    - "Secret"
                    type: "string"
                  rotation:
                    description: "For mode Managed: how often the operator rotates\
                      \ the key. If not set, there is no scheduled rotation. To rotate\
                      \ the key now, set the annotation kserf.io/rotate-keys of the\
                      \ SerfCluster to a new value."
                    properties:
                      interval:
                        description: "Time from the start of one rotation to the start\
                          \ of the next, such as 720h. At least 1h."
                        maxLength: 18
                        type: "string"
                        x-kubernetes-validations:
                        - message: "rotation.interval takes a duration of at least\
                            \ 1h, such as 24h or 720h: a rotation takes minutes and\
                            \ involves every member"
                          rule: "self.matches('^([0-9]{1,5}([.][0-9]{1,5})?(ms|s|m|h))+$')\
                            \ && duration(self) >= duration('1h')"
                    required:
                    - "interval"
                    type: "object"
                  secretRef:
                    description: "For mode Secret: the Secret whose key keyring.json\
                      \ is a JSON list of up to 8 base64 keys of 16, 24 or 32 bytes,\
                      \ the primary key first. To change the keys, edit this list:\
                      \ the operator installs the new keys, makes all members use\
                      \ the primary one, and removes the old ones. The KeyringSynced\
                      \ condition shows the progress."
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
                type: "object"
                x-kubernetes-validations:
                - message: "encryption.mode Secret needs encryption.secretRef.name:\
                    \ a Secret whose key keyring.json is a JSON list of base64 keys\
                    \ of 16, 24 or 32 bytes, the primary key first"
                  rule: "self.mode != 'Secret' || has(self.secretRef)"
                - message: "encryption.secretRef requires mode Secret: set encryption.mode\
                    \ to Secret, or remove secretRef"
                  rule: "self.mode == 'Secret' || !has(self.secretRef)"
                - message: "encryption.rotation requires mode Managed, in which the\
                    \ operator generates the keys: remove it; in mode Secret, edit\
                    \ the Secret to rotate the keys"
                  rule: "self.mode == 'Managed' || !has(self.rotation)"
                - message: "encryption.mode Disabled sends gossip in the clear: anyone\
                    \ who reaches the gossip port can read and join the cluster. If\
                    \ that is what you want, set encryption.allowUnencrypted: true"
                  rule: "self.mode != 'Disabled' || (has(self.allowUnencrypted) &&\
                    \ self.allowUnencrypted)"
              failureTimeout:
                description: "How long a member must be silent before it is declared\
                  \ Failed, such as 5s or 1m. Set it above the longest time for which\
                  \ your nodes can pause or disconnect. A member whose agent has exited\
                  \ fails sooner. A change restarts the agents. Default: 5s for profile\
                  \ LAN, 25s for WAN, 4s for Local, 800ms for Fast."
                maxLength: 16
                type: "string"
                x-kubernetes-validations:
                - message: "failureTimeout takes a duration such as 5s, 90s or 2m,\
                    \ more than 0s, at most 1h"
                  rule: "self.matches('^([0-9]{1,5}([.][0-9]{1,5})?(ms|s|m|h))+$')\
                    \ && duration(self) > duration('0s') && duration(self) <= duration('1h')"
              nodeLabelsAsTags:
                description: "Node labels, such as topology.kubernetes.io/zone, that\
                  \ each agent gets as tags of the same name. If a node lacks a label,\
                  \ its agent lacks the tag."
                items:
                  maxLength: 317
                  minLength: 1
                  type: "string"
                maxItems: 16
                type: "array"
                x-kubernetes-list-type: "set"
              nodeSelector:
                default:
                  matchLabels:
                    kubernetes.io/os: "linux"
                description: "Selects the nodes that run an agent. Defaults to all\
                  \ Linux nodes. An empty selector selects all nodes."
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
              packetSize:
                description: "The maximum UDP payload of gossip packets, in bytes.\
                  \ Set it if the path between nodes drops large packets: use the\
                  \ path MTU minus 28 for IPv4, or minus 48 for IPv6. A change restarts\
                  \ the agents. Default: about 1400, as in Serf."
                format: "int32"
                maximum: 1400
                minimum: 1100
                type: "integer"
              ports:
                default:
                  gossip: 9747
                  rpc: 7373
                  http: 9746
                  resetConnections: 9748
                  reloader: 9749
                description: "The ports that each agent opens on its node. Two SerfClusters\
                  \ that share a node need different ports."
                properties:
                  gossip:
                    default: 9747
                    description: "The gossip port (UDP and TCP). Every node and every\
                      \ machine that joins from outside must reach it. Default: 9747."
                    format: "int32"
                    maximum: 65535
                    minimum: 1
                    type: "integer"
                  http:
                    default: 9746
                    description: "The HTTP port for the agent's health checks (/q/health)\
                      \ and metrics (/metrics). Default: 9746."
                    format: "int32"
                    maximum: 65535
                    minimum: 1
                    type: "integer"
                  reloader:
                    default: 9749
                    description: "The TCP port on which the reloader listens for the\
                      \ operator, if it is enabled. Default: 9749."
                    format: "int32"
                    maximum: 65535
                    minimum: 1024
                    type: "integer"
                  resetConnections:
                    default: 9748
                    description: "The TCP port on which the pods that reset connections\
                      \ listen for the operator. They run only while a SerfHealingPolicy\
                      \ enables traffic.resetConnections. Default: 9748."
                    format: "int32"
                    maximum: 65535
                    minimum: 1024
                    type: "integer"
                  rpc:
                    default: 7373
                    description: "The RPC port (TCP). The operator and the kserf command\
                      \ line connect to it with a token. Default: 7373."
                    format: "int32"
                    maximum: 65535
                    minimum: 1
                    type: "integer"
                type: "object"
                x-kubernetes-validations:
                - message: "ports.gossip, ports.rpc and ports.http must differ: the\
                    \ agent opens all three on the node's address"
                  rule: "self.gossip != self.rpc && self.gossip != self.http && self.rpc\
                    \ != self.http"
                - message: "ports.resetConnections must differ from the agent's ports"
                  rule: "!(self.resetConnections in [self.gossip, self.rpc, self.http])"
                - message: "ports.reloader must differ from the other ports"
                  rule: "!(self.reloader in [self.gossip, self.rpc, self.http, self.resetConnections])"
              profile:
                default: "LAN"
                description: "Timing of gossip and failure detection. Serf's presets:\
                  \ LAN for one data center, WAN across data centers, Local for one\
                  \ machine. Fast is for up to about 50 nodes on one reliable network:\
                  \ it detects a crash within 1 s, but raises more false alarms. Default:\
                  \ LAN."
                enum:
                - "Fast"
                - "LAN"
                - "Local"
                - "WAN"
                type: "string"
              reloader:
                default:
                  enabled: false
                  signals: false
                  kubeletDirectory: "/var/lib/kubelet"
                description: "The process beside each agent that SerfHandlers with\
                  \ spec.reload need. A change does not restart the agents."
                properties:
                  enabled:
                    default: false
                    description: "Runs the reloader as root, with access to the volumes\
                      \ of all pods on its node, including their Secrets. The operator\
                      \ needs the role kserf-reload. Default: false."
                    type: "boolean"
                  kubeletDirectory:
                    default: "/var/lib/kubelet"
                    description: "The kubelet's root directory on the nodes. Default:\
                      \ /var/lib/kubelet."
                    maxLength: 256
                    type: "string"
                    x-kubernetes-validations:
                    - message: "kubeletDirectory takes an absolute path such as /var/lib/kubelet,\
                        \ without . or .. and without a trailing slash"
                      rule: "self.matches('^(/[A-Za-z0-9_.@+-]+)+$') && !self.matches('/[.][.]?(/|$)')"
                  signals:
                    default: false
                    description: "Lets the reloader send signals. It then gets the\
                      \ node's process namespace and the capability KILL. Default:\
                      \ false."
                    type: "boolean"
                type: "object"
              seeds:
                default:
                  count: 5
                description: "The members that agents join when they start."
                properties:
                  additional:
                    description: "Members outside this Kubernetes cluster that the\
                      \ agents join: machines that run serf or kserf. Each is HOST\
                      \ or HOST:PORT, with IPv6 addresses in brackets and port 7946\
                      \ if not set."
                    items:
                      maxLength: 259
                      minLength: 1
                      type: "string"
                    maxItems: 32
                    type: "array"
                    x-kubernetes-list-type: "set"
                    x-kubernetes-validations:
                    - message: "seeds.additional takes HOST or HOST:PORT, such as\
                        \ 10.1.2.3:7946 or serf.example.com, IPv6 in brackets"
                      rule: "self.all(seed, seed.matches('^(\\\\[[0-9a-fA-F:.]+\\\\\
                        ]|[A-Za-z0-9]([A-Za-z0-9.-]*[A-Za-z0-9])?)(:([1-9][0-9]{0,3}|[1-5][0-9]{4}|6[0-4][0-9]{3}|65[0-4][0-9]{2}|655[0-2][0-9]|6553[0-5]))?$'))"
                  count:
                    default: 5
                    description: "How many nodes serve as seeds. Default: 5."
                    format: "int32"
                    maximum: 50
                    minimum: 1
                    type: "integer"
                type: "object"
              spectate:
                description: "Makes this SerfCluster represent a Serf, Consul or Nomad\
                  \ cluster that runs elsewhere. The operator runs no agents. It follows\
                  \ the cluster without joining it, to provide the status and SerfServices."
                properties:
                  label:
                    description: "The label of the cluster's gossip, if it has one."
                    maxLength: 255
                    minLength: 1
                    type: "string"
                  secretRef:
                    description: "The Secret whose key keyring.json is a JSON list\
                      \ of up to 8 base64 keys of 16, 24 or 32 bytes, the primary\
                      \ key first. The operator picks up changes. Omit this field\
                      \ if gossip is not encrypted."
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
                  seeds:
                    description: "The members that the operator contacts first, and\
                      \ from which it discovers the others. List several members,\
                      \ or a DNS name that resolves to several, because one of them\
                      \ must answer when the operator starts. Each is HOST or HOST:PORT,\
                      \ with IPv6 addresses in brackets and port 7946 if not set.\
                      \ Consul's port is 8301, Nomad's 4648."
                    items:
                      maxLength: 259
                      minLength: 1
                      type: "string"
                    maxItems: 32
                    minItems: 1
                    type: "array"
                    x-kubernetes-list-type: "atomic"
                    x-kubernetes-validations:
                    - message: "spectate.seeds takes HOST or HOST:PORT, such as 10.1.2.3:8301\
                        \ or consul.example.com:8301, IPv6 in brackets"
                      rule: "self.all(seed, seed.matches('^(\\\\[[0-9a-fA-F:.]+\\\\\
                        ]|[A-Za-z0-9]([A-Za-z0-9.-]*[A-Za-z0-9])?)(:([1-9][0-9]{0,3}|[1-5][0-9]{4}|6[0-4][0-9]{3}|65[0-4][0-9]{2}|655[0-2][0-9]|6553[0-5]))?$'))"
                required:
                - "seeds"
                type: "object"
              suspend:
                default: false
                description: "If true, the operator does not change the objects of\
                  \ this SerfCluster or the keys and tags of its members, and does\
                  \ not join agents. The agents continue to run, and the status is\
                  \ still updated. Default: false."
                type: "boolean"
              tags:
                additionalProperties:
                  maxLength: 500
                  type: "string"
                description: "Tags that every agent gets. Changes take effect without\
                  \ a restart. The operator removes tags that come neither from here\
                  \ nor from nodeLabelsAsTags. Serf's limit for all tags of a member\
                  \ is 512 bytes."
                maxProperties: 32
                type: "object"
                x-kubernetes-validations:
                - message: "the name of a tag has 1 to 128 characters"
                  rule: "self.all(key, size(key) > 0 && size(key) <= 128)"
                - message: "tags are too large: Serf's limit for all tags of a member\
                    \ is 512 bytes with their encoding, so keep names and values under\
                    \ 500 bytes together"
                  rule: "self.map(key, bytes(key).size() + bytes(self[key]).size()\
                    \ + 2).sum() <= 500"
              tolerations:
                default:
                - operator: "Exists"
                description: "Taints that the agents tolerate. If not set, they tolerate\
                  \ every taint, so that they keep running on a node that has a problem."
                items:
                  properties:
                    effect:
                      description: "The taint's effect. If not set, all effects match."
                      enum:
                      - "NoExecute"
                      - "NoSchedule"
                      - "PreferNoSchedule"
                      type: "string"
                    key:
                      description: "The taint's key. An empty key with operator Exists\
                        \ matches every taint."
                      maxLength: 317
                      type: "string"
                    operator:
                      description: "Equal compares the value, Exists does not. Defaults\
                        \ to Equal."
                      enum:
                      - "Equal"
                      - "Exists"
                      type: "string"
                    tolerationSeconds:
                      description: "How many seconds an agent stays on a node that\
                        \ gets a matching NoExecute taint. If not set, the agent stays\
                        \ indefinitely."
                      format: "int64"
                      minimum: 0
                      type: "integer"
                    value:
                      description: "The taint's value, for operator Equal."
                      maxLength: 63
                      type: "string"
                  type: "object"
                  x-kubernetes-validations:
                  - message: "a toleration without a key tolerates every taint and\
                      \ must say operator: Exists"
                    rule: "has(self.key) || (has(self.operator) && self.operator ==\
                      \ 'Exists')"
                  - message: "operator Exists takes no value: leave value out, or\
                      \ use operator: Equal"
                    rule: "!has(self.value) || !has(self.operator) || self.operator\
                      \ == 'Equal'"
                  - message: "tolerationSeconds requires effect: NoExecute: set that\
                      \ effect, or remove tolerationSeconds"
                    rule: "!has(self.tolerationSeconds) || (has(self.effect) && self.effect\
                      \ == 'NoExecute')"
                  - message: "nodes have no such taint: keys are like topology.kubernetes.io/zone,\
                      \ and values have letters, digits, '-', '_' and '.'"
                    rule: "(!has(self.key) || self.key == '' || self.key.matches('^([a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?$'))\
                      \ && (!has(self.value) || self.value.matches('^([A-Za-z0-9]([-A-Za-z0-9_.]*[A-Za-z0-9])?)?$'))"
                maxItems: 32
                type: "array"
                x-kubernetes-list-type: "atomic"
            type: "object"
            x-kubernetes-validations:
            - message: "spec.spectate can be neither added nor removed: create another\
                \ SerfCluster, and delete this one"
              rule: "has(self.spectate) == has(oldSelf.spectate)"
            - message: "a SerfCluster with spec.spectate has no agents: leave out\
                \ spec.agent, failureTimeout, packetSize, tags and nodeLabelsAsTags"
              rule: "!has(self.spectate) || !has(self.failureTimeout) && !has(self.tags)\
                \ && !has(self.nodeLabelsAsTags) && !has(self.packetSize) && !has(self.agent.image)\
                \ && !has(self.agent.handlers) && !has(self.agent.tls) && !has(self.agent.podTemplate)"
            - message: "the members of a cluster with spec.spectate are listed in\
                \ spectate.seeds: leave out spec.seeds"
              rule: "!has(self.spectate) || !has(self.seeds.additional)"
            - message: "the keys of a cluster with spec.spectate come from spectate.secretRef:\
                \ leave out spec.encryption"
              rule: "!has(self.spectate) || self.encryption.mode == 'Managed' && !has(self.encryption.rotation)"
            - message: "a SerfCluster with spec.spectate runs no pods: leave out spec.reloader"
              rule: "!has(self.spectate) || !self.reloader.enabled"
          status:
            default:
              observedGeneration: -1
            description: "The current state, written by the operator."
            properties:
              agents:
                description: "Number of agents."
                properties:
                  desired:
                    description: "Nodes that should run an agent."
                    format: "int32"
                    type: "integer"
                  ready:
                    description: "Agents whose pod is ready."
                    format: "int32"
                    type: "integer"
                type: "object"
              conditions:
                description: "Ready: most agents are alive in the cluster, or with\
                  \ spec.spectate a member answers. Converged: all sampled agents,\
                  \ or with spec.spectate all members, see the same cluster. KeyringSynced:\
                  \ all members have the keys and encrypt with the primary one. Degraded:\
                  \ there is a problem, which the message describes. Reconciling:\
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
              encryption:
                description: "Whether gossip is encrypted, and the progress of a change\
                  \ from or to mode Disabled."
                properties:
                  lastTransitionTime:
                    description: "When this step started."
                    format: "date-time"
                    pattern: "^[-0-9]+T[:0-9]+([.][0-9]{1,9})?(Z|[-+](0[0-9]|1[0-4]):[0-5][0-9])$"
                    type: "string"
                  message:
                    description: "What the operator is waiting for. Omitted if no\
                      \ change is in progress."
                    type: "string"
                  phase:
                    description: "Clear: agents have no key. AcceptsBoth: they send\
                      \ unencrypted gossip, and accept unencrypted and encrypted gossip.\
                      \ SendsEncrypted: they send encrypted gossip, and accept both.\
                      \ Encrypted: they send and accept encrypted gossip only."
                    enum:
                    - "AcceptsBoth"
                    - "Clear"
                    - "Encrypted"
                    - "SendsEncrypted"
                    type: "string"
                  targetPhase:
                    description: "The step at which the current change ends. All agents\
                      \ complete one step before the next one starts. Omitted if no\
                      \ change is in progress."
                    enum:
                    - "AcceptsBoth"
                    - "Clear"
                    - "Encrypted"
                    - "SendsEncrypted"
                    type: "string"
                type: "object"
              keys:
                description: "The gossip keys, identified by fingerprints."
                properties:
                  heldBy:
                    description: "For each key, how many alive members have it."
                    items:
                      properties:
                        fingerprint:
                          description: "A prefix of the key's SHA-256 hash."
                          type: "string"
                        members:
                          description: "How many alive members have the key."
                          format: "int32"
                          type: "integer"
                      required:
                      - "fingerprint"
                      type: "object"
                    maxItems: 32
                    type: "array"
                    x-kubernetes-list-type: "atomic"
                  primary:
                    description: "The fingerprint of the primary key, which the agents\
                      \ encrypt with: a prefix of its SHA-256 hash."
                    type: "string"
                  rotation:
                    description: "Progress of the current key rotation, and the time\
                      \ of the last one."
                    properties:
                      completedRequest:
                        description: "The value of the annotation kserf.io/rotate-keys\
                          \ that requested the last completed rotation. Omitted while\
                          \ keys change, and after a rollback."
                        type: "string"
                      lastRotationTime:
                        description: "When all members last switched to a new key."
                        format: "date-time"
                        pattern: "^[-0-9]+T[:0-9]+([.][0-9]{1,9})?(Z|[-+](0[0-9]|1[0-4]):[0-5][0-9])$"
                        type: "string"
                      lastTransitionTime:
                        description: "When this phase started. Omitted in phase Idle."
                        format: "date-time"
                        pattern: "^[-0-9]+T[:0-9]+([.][0-9]{1,9})?(Z|[-+](0[0-9]|1[0-4]):[0-5][0-9])$"
                        type: "string"
                      message:
                        description: "What the operator is waiting for, or why the\
                          \ last rotation was rolled back."
                        type: "string"
                      phase:
                        description: "Idle: no rotation is in progress. Installing:\
                          \ all members get the new key. Using: they start to encrypt\
                          \ with it. Removing: they remove the old key. RollingBack:\
                          \ a member could not install the new key, so all return\
                          \ to the old one."
                        enum:
                        - "Idle"
                        - "Installing"
                        - "Removing"
                        - "RollingBack"
                        - "Using"
                        type: "string"
                    type: "object"
                type: "object"
              lastUpdateTime:
                description: "When the operator last refreshed this status, which\
                  \ it does about once per minute even if nothing changes. If this\
                  \ is more than two minutes ago, the status is stale."
                format: "date-time"
                pattern: "^[-0-9]+T[:0-9]+([.][0-9]{1,9})?(Z|[-+](0[0-9]|1[0-4]):[0-5][0-9])$"
                type: "string"
              memberCounts:
                description: "Number of members by status, as most of the sampled\
                  \ agents see them."
                properties:
                  alive:
                    description: "Members that are alive."
                    format: "int32"
                    type: "integer"
                  external:
                    description: "Members that are not agents of this SerfCluster."
                    format: "int32"
                    type: "integer"
                  failed:
                    description: "Members that have failed. Agents still try to reconnect\
                      \ to them."
                    format: "int32"
                    type: "integer"
                  leaving:
                    description: "Members that are leaving."
                    format: "int32"
                    type: "integer"
                  left:
                    description: "Members that left gracefully, or were removed with\
                      \ force-leave."
                    format: "int32"
                    type: "integer"
                  total:
                    description: "All members."
                    format: "int32"
                    type: "integer"
                type: "object"
              members:
                description: "All members of a cluster of up to 50. In a larger cluster,\
                  \ the members that are not alive or are external. Failed members\
                  \ come first. SerfMemberSlices always list all members."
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
                      description: "The member's name. An agent on a node has the\
                        \ node's name."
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
                      description: "True if the member is Alive, but several members\
                        \ get no answer from it, not even from its kernel. It will\
                        \ answer again, or fail after spec.failureTimeout."
                      type: "boolean"
                  required:
                  - "address"
                  - "name"
                  - "status"
                  type: "object"
                maxItems: 50
                type: "array"
                x-kubernetes-list-type: "atomic"
              membersTruncated:
                description: "True if members omits some members."
                type: "boolean"
              observedGeneration:
                description: "The generation of the spec that this status reflects."
                format: "int64"
                type: "integer"
              reason:
                description: "What is wrong: the reason of Degraded, or else the reason\
                  \ why the cluster is not Ready or not Converged. Omitted if nothing\
                  \ is wrong."
                type: "string"
              seeds:
                description: "Addresses that agents join when they start."
                items:
                  type: "string"
                maxItems: 82
                type: "array"
                x-kubernetes-list-type: "atomic"
              update:
                description: "Progress of the agents' update. Omitted if none is in\
                  \ progress."
                properties:
                  lastTransitionTime:
                    description: "When waitingFor last changed."
                    format: "date-time"
                    pattern: "^[-0-9]+T[:0-9]+([.][0-9]{1,9})?(Z|[-+](0[0-9]|1[0-4]):[0-5][0-9])$"
                    type: "string"
                  total:
                    description: "All agents of the cluster."
                    format: "int32"
                    type: "integer"
                  updated:
                    description: "Agents that run with the latest image and settings."
                    format: "int32"
                    type: "integer"
                  waitingFor:
                    description: "Up to 10 nodes whose agent was replaced and is not\
                      \ yet ready and alive in the cluster."
                    items:
                      type: "string"
                    maxItems: 10
                    type: "array"
                    x-kubernetes-list-type: "atomic"
                  zone:
                    description: "The zone whose agents are being replaced. Omitted\
                      \ for nodes without a zone."
                    type: "string"
                type: "object"
            type: "object"
        type: "object"
        x-kubernetes-validations:
        - message: "the name of a SerfCluster also names its Service and Secrets:\
            \ use at most 50 lower case letters, digits and '-', starting with a letter"
          rule: "self.metadata.name.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$') && size(self.metadata.name)\
            \ <= 50"
    served: true
    storage: true
    subresources:
      status: {}
