package io.kserf.operator.api;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Manifests that the API server must reject, with a part of its message, and manifests that it must
 * accept.
 */
final class Manifests {
  private static final String NAMESPACE = "admission";

  /**
   * One case per line: {@code KIND[/NAME] SPEC | ADVICE}, or {@code KIND[/NAME] SPEC => CHANGED |
   * ADVICE}.
   */
  private static final String REFUSED =
      """
      SerfCluster/1st {}                                         | starting with a letter
      SerfCluster/a23456789-123456789-123456789-123456789-123456789-x {} | at most 50
      SerfCluster {ports: {gossip: 7373}}                        | ports.gossip, ports.rpc and ports.http must differ
      SerfCluster {ports: {resetConnections: 7373}}              | ports.resetConnections must differ
      SerfCluster {ports: {reloader: 9748}}                      | ports.reloader must differ
      SerfCluster {reloader: {kubeletDirectory: var/lib}}        | kubeletDirectory takes an absolute path
      SerfCluster {reloader: {kubeletDirectory: /var/lib/}}      | kubeletDirectory takes an absolute path
      SerfCluster {reloader: {kubeletDirectory: /var/../etc}}    | kubeletDirectory takes an absolute path
      SerfCluster {spectate: {seeds: [consul]}, reloader: {enabled: true}} | leave out spec.reloader
      SerfCluster {ports: {gossip: 70000}}                       | less than or equal to 65535
      SerfCluster {encryption: {mode: Disabled}}                 | set encryption.allowUnencrypted: true
      SerfCluster {encryption: {mode: Disabled, allowUnencrypted: false}} | set encryption.allowUnencrypted: true
      SerfCluster {encryption: {mode: Secret}}                   | needs encryption.secretRef.name: a Secret whose key keyring.json
      SerfCluster {encryption: {secretRef: {name: keys}}}        | encryption.secretRef requires mode Secret
      SerfCluster {encryption: {rotation: {}}}                   | spec.encryption.rotation.interval
      SerfCluster {encryption: {rotation: {interval: 59m}}}         | rotation.interval takes a duration of at least 1h, such as 24h or 720h
      SerfCluster {encryption: {rotation: {interval: 30d}}}         | rotation.interval takes a duration of at least 1h
      SerfCluster {encryption: {mode: Secret, secretRef: {name: k}, rotation: {interval: 24h}}} | rotation requires mode Managed
      SerfCluster {seeds: {additional: ['http://vm:7946']}}        | seeds.additional takes HOST or HOST:PORT
      SerfCluster {seeds: {additional: ['vm:79460']}}              | seeds.additional takes HOST or HOST:PORT
      SerfCluster {seeds: {additional: [vm, vm]}}                  | Duplicate value
      SerfCluster {tolerations: [{operator: Equal}]}    | must say operator: Exists
      SerfCluster {tolerations: [{key: a, operator: Exists, value: b}]} | leave value out, or use operator: Equal
      SerfCluster {tolerations: [{key: a, effect: NoSchedule, tolerationSeconds: 5}]} | requires effect: NoExecute
      SerfCluster {nodeSelector: {matchExpressions: [{key: zone, operator: In}]}} | operators In and NotIn need values
      SerfCluster {nodeSelector: {matchLabels: {'my rack': a}}} | this label is not valid: keys are like topology.kubernetes.io/zone
      SerfCluster {nodeSelector: {matchLabels: {rack: 'a b'}}} | values have letters, digits
      SerfCluster {nodeSelector: {matchExpressions: [{key: rack, operator: In, values: ['a b']}]}} | this label is not valid
      SerfCluster {tolerations: [{key: 'my taint', operator: Exists}]} | nodes have no such taint
      SerfCluster {agent: {image: 'agent:1 '}}                   | agent.image must not contain spaces
      SerfCluster {tags: {role: %u}}                             | under 500 bytes together
      SerfCluster {agent: {resources: {limits: {memory: lots}}}} | resources are Kubernetes quantities
      SerfCluster {agent: {resources: {requests: {memory: lots}, limits: {}}}} | resources are Kubernetes quantities
      SerfCluster {agent: {resources: {requests: {memory: 1Gi}, limits: {memory: 512Mi}}}} | lower the request, or raise the limit
      SerfCluster {agent: {update: {maxUnavailable: 0}}}         | update.maxUnavailable takes a number from 1, or a percentage
      SerfCluster {agent: {update: {maxUnavailable: 0%}}}        | update.maxUnavailable takes a number from 1, or a percentage
      SerfCluster {agent: {update: {maxUnavailable: few}}}       | update.maxUnavailable takes a number from 1, or a percentage
      SerfCluster {agent: {update: {timeout: soon}}}             | update.timeout takes a duration of at least 1s
      SerfCluster {agent: {tls: {}}}                             | spec.agent.tls.issuerRef
      SerfCluster {agent: {tls: {issuerRef: {kind: Issuer}}}}    | spec.agent.tls.issuerRef.name
      SerfCluster {agent: {tls: {issuerRef: {name: ''}}}}        | spec.agent.tls.issuerRef.name
      SerfCluster {tags: {'': x}}                                | the name of a tag has 1 to 128 characters
      SerfCluster {tags: {role: %s}}                             | tags are too large
      SerfCluster {spectate: {}}                                 | spec.spectate.seeds
      SerfCluster {spectate: {seeds: ['http://consul:8301']}}    | spectate.seeds takes HOST or HOST:PORT
      SerfCluster {failureTimeout: 0s}                           | failureTimeout takes a duration
      SerfCluster {spectate: {seeds: [consul]}, tags: {role: a}} | has no agents: leave out spec.agent, failureTimeout, packetSize, tags and nodeLabelsAsTags
      SerfCluster {spectate: {seeds: [consul]}, seeds: {additional: [vm]}} | are listed in spectate.seeds
      SerfCluster {spectate: {seeds: [consul]}, encryption: {mode: Secret, secretRef: {name: k}}} | come from spectate.secretRef
      SerfCluster/inside {} => {spectate: {seeds: [consul]}}     | create another SerfCluster
      SerfCluster/outside {spectate: {seeds: [consul]}} => {}    | create another SerfCluster
      SerfCluster {rotation: {interval: 720h}}                      | unknown field
      SerfCluster {profile: FAST}                                | supported values
      SerfEvent {name: x}                                        | clusterRef
      SerfEvent {clusterRef: {name: f}}                          | spec.name
      SerfEvent {clusterRef: {name: f}, name: x, payload: a, payloadBase64: YWE=} | exclude each other
      SerfEvent {clusterRef: {name: f}, name: x, payload: a, payloadFrom: {configMapKeyRef: {name: c, key: k}}} | exclude each other
      SerfEvent {clusterRef: {name: f}, name: _serf_x, memberSelector: {names: [a]}} | are Serf's own: choose another name
      SerfEvent {clusterRef: {name: f}, name: x, payloadFrom: {}} | needs one of configMapKeyRef and secretKeyRef
      SerfEvent {clusterRef: {name: f}, name: x, payloadFrom: {configMapKeyRef: {name: c, key: k}, secretKeyRef: {name: c, key: k}}} | and not both
      SerfEvent {clusterRef: {name: f}, name: x, memberSelector: {tags: {'': b}}} | the name of a tag has 1 to 128 characters
      SerfEvent {clusterRef: {name: f}, name: x, payloadBase64: '%%'} | payloadBase64 must be base64
      SerfEvent {clusterRef: {name: f}, name: x, ttlAfterFinished: 5d} | takes a duration such as 30s, 10m or 1h30m
      SerfEvent {clusterRef: {name: f}, name: x, ttlAfterFinished: ''} | takes a duration such as 30s, 10m or 1h30m
      SerfEvent {clusterRef: {name: f}, name: x, memberSelector: {tags: {a: '(b{1000}){1000}'}}} | take no repetition counts
      SerfEvent {clusterRef: {name: f}, name: x, memberSelector: {zone: a}} | unknown field
      SerfEvent {clusterRef: {name: f}, name: x, memberSelector: {names: [a, a]}} | Duplicate value
      SerfEvent {clusterRef: {name: f}, name: x, payload: %s}    | 512 bytes together, and an event in another namespace may have a payload of 16384 bytes
      SerfEvent {clusterRef: {name: f, namespace: ns}, name: x, memberSelector: {names: %n}} | name and memberSelector may have 1024 bytes
      SerfQuery {clusterRef: {name: f}, name: x, payload: %s%s}  | 1024 bytes together, and a query in another namespace may have a payload of 16384 bytes
      SerfEvent {clusterRef: {name: f}, name: x, memberSelector: {names: %n}} | 1024 bytes, since it travels as a query
      SerfEvent/sent {clusterRef: {name: f}, name: x, payload: a} => {clusterRef: {name: f}, name: x, payload: b} | create another SerfEvent
      SerfQuery {name: x}                                        | clusterRef
      SerfQuery {clusterRef: {name: f}, name: _serf_install-key} | are Serf's own: choose another name
      SerfQuery {clusterRef: {name: f}, name: x, timeout: 2h}    | timeout takes a duration such as 5s, 90s or 2m, more than 0s, at most 1h
      SerfQuery {clusterRef: {name: f}, name: x, timeout: soon}  | timeout takes a duration
      SerfQuery {clusterRef: {name: f}, name: x, relayFactor: 11} | less than or equal to 10
      SerfQuery {clusterRef: {name: f}, name: x, payload: a, payloadBase64: YWE=} | exclude each other
      SerfQuery {clusterRef: {name: f}, name: x, payloadBase64: a} | payloadBase64 must be base64
      SerfQuery {clusterRef: {name: f}, name: x, payloadFrom: {}} | needs one of configMapKeyRef and secretKeyRef
      SerfQuery {clusterRef: {name: f}, name: x, ttlAfterFinished: 5d} | takes a duration such as 30s, 10m or 1h30m
      SerfQuery {clusterRef: {name: f}, name: x, memberSelector: {tags: {'': b}}} | the name of a tag has 1 to 128 characters
      SerfQuery {clusterRef: {name: f}, name: x, memberSelector: {tags: {a: 'b{2}'}}} | write aaa or a+ instead of a{3}
      SerfQuery {clusterRef: {name: f}, name: x, memberSelector: {names: %n}} | name members by a tag and not one by one
      SerfQuery/asked {clusterRef: {name: f}, name: x, memberSelector: {tags: {env: prod}}} => {clusterRef: {name: f}, name: x, memberSelector: {tags: {env: test}}} | create a copy to send it again
      SerfFence/running {%f, after: 30s} => {%f, after: 0s} | annotate it with kserf.io/taken-over=true
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, steps: [{after: 1m, fence: {beforeRelease: {webhook: {url: 'http://example.org', secretRef: {name: s}}}}}]} | webhook.url takes https
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, steps: [{after: 1m, fence: {beforeRelease: {job: {template: {spec: {containers: [{name: a, image: a}]}}}}}}]} | needs restartPolicy
      SerfHealing {%h, lastHeartbeatTime: '2026-01-01T00:00:00.1234567890Z', steps: []} | spec.lastHeartbeatTime in body should match
      SerfHealing/running {%h, steps: [{cordon: {}}, {evict: {}}]} => {%h, steps: [{cordon: {}}]} | delete it to undo its steps
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, steps: [{}]} | use a separate step for each action
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, steps: [{cordon: {}, evict: {}}]} | a step does exactly one thing, such as cordon
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, steps: [{reboot: {}}]} | unknown field
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, steps: [{taint: {key: a, effect: NoRun}}]} | upported values
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, steps: [{taint: {key: node.kubernetes.io/x, effect: NoExecute}}]} | are Kubernetes' own
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, steps: [{taint: {key: a, value: 'a b', effect: NoExecute}}]} | taint.value takes letters, digits
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, steps: [{cordon: {}, timeout: 0s}]} | timeout takes a duration such as 30s or 5m, from 1s
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, steps: [{cordon: {}}], announce: {delay: 1h}} | announce.delay takes a duration such as 1s or 30s
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, steps: [{event: {payload: x}}]} | steps[0].event.name
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, steps: [{event: {name: ''}}]} | at least 1
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, steps: [{evict: {}}, {cordon: {}}]} | needs a step cordon before it
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, steps: [{taint: {key: a, effect: PreferNoSchedule}}, {evict: {}}]} | needs a step cordon before it
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, steps: [{job: {}}]} | steps[0].job.template: Required value
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, steps: [{job: {template: {spec: {containers: [{name: a, image: a}]}}}}]} | needs restartPolicy: set it to Never
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, steps: [{job: {template: {spec: {restartPolicy: Always, containers: [{name: a, image: a}]}}}}]} | needs restartPolicy: set it to Never
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, steps: [{job: {template: {spec: {restartPolicy: Never, containers: []}}}}]} | at least 1
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, steps: [{webhook: {url: 'http://example.org/x', secretRef: {name: s}}}]} | webhook.url takes https
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, steps: [{webhook: {url: 'https:///x', secretRef: {name: s}}}]} | webhook.url takes https
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, steps: [{webhook: {url: 'https://example.org/x'}}]} | steps[0].webhook.secretRef
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, steps: [{cordon: {}}], limits: {maxUnhealthy: 0%}} | with 0 nothing would ever be healed
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, steps: [{cordon: {}}], limits: {maxUnhealthy: 0}} | set mode: Observe
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, steps: [{cordon: {}}], limits: {maxUnhealthy: few}} | limits.maxUnhealthy takes a number from 1
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, steps: [{cordon: {}}], limits: {maxUnhealthyPerZone: 0}} | greater than or equal to 1
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, steps: [{cordon: {}}], limits: {maxStartsPerMinute: 0}} | greater than or equal to 1
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, steps: [{cordon: {}}], limits: {cooldown: 5d}} | limits.cooldown takes a duration such as 30s or 5m
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, steps: [{cordon: {}}], recovery: {stableFor: ''}} | recovery.stableFor takes a duration such as 30s or 5m
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, steps: [{cordon: {}}], evidence: {minObservers: 0}} | greater than or equal to 1
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, steps: [{cordon: {}}], evidence: {probePort: -1}} | greater than or equal to 0
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, steps: [{taint: {key: a, effect: NoExecute}}]} | a step that cannot be undone
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, steps: [{deleteMachine: {}}, {after: 1m, cordon: {}}]} | needs after, unless an earlier step has it
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, steps: [{after: soon, cordon: {}}]} | after takes a duration
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, steps: [{after: 1m, fence: {}}, {fence: {}}]} | at most one fence
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, grayFailures: {enabled: true, steps: [{after: 1m, fence: {}}]}} | unknown field "spec.grayFailures.steps[0].fence"
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, grayFailures: {enabled: true, steps: [{after: 1m, deleteMachine: {}}]}} | unknown field "spec.grayFailures.steps[0].deleteMachine"
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, grayFailures: {enabled: true, steps: [{taint: {}, cordon: {}}]}} | exactly one thing
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, grayFailures: {enabled: true, steps: [{taint: {effect: NoExecute}}]}} | needs after
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, grayFailures: {enabled: true, steps: [{taint: {}}, {evict: {}}]}} | needs after
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, grayFailures: {enabled: true, steps: [{replacePods: {}}]}} | needs a step cordon before it
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, grayFailures: {enabled: true, nodeConditions: [{type: SerfDegraded}]}} | the conditions that Kserf sets itself
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, steps: [{after: 1m, fence: {beforeRelease: {}}}]} | either a job or a webhook
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, steps: [{after: 1m, fence: {methods: [{fenceAgent: {name: fence_a, secretRef: {name: $(KSERF_NODE)}}}]}}]} | nodeSelector: Required value
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, steps: [{after: 1m, fence: {methods: [{}]}}]} | exactly one of redfish, fenceAgent, job and webhook
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, steps: [{after: 1m, fence: {methods: [{redfish: {secretRef: {name: bmc}}}]}}]} | must contain $(KSERF_NODE), such as
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, steps: [{after: 1m, fence: {methods: [{fenceAgent: {name: fence_ipmilan, nodeSelector: {a: b}, secretRef: {name: bmc}}}]}}]} | without plugFrom, the Secret's name must contain
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, steps: [{after: 1m, fence: {methods: [{fenceAgent: {name: /bin/sh, nodeSelector: {a: b}, secretRef: {name: $(KSERF_NODE)}}}]}}]} | ^fence_
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, steps: [{replacePods: {}}, {taint: {}}]} | needs a step cordon before it
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, steps: [{after: 1m, fence: {methods: [{webhook: {url: 'http://example.org', secretRef: {name: s}}}]}}]} | webhook.url takes https
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, steps: [{after: 1m, fence: {methods: [{job: {template: {spec: {containers: [{name: a, image: a}]}}}}]}}]} | needs restartPolicy
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, evidence: {addressTags: [storage], probePort: 0}} | no node could ever be healed
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, evidence: {rebootTimeout: 2d}} | evidence.rebootTimeout takes a duration
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, traffic: {markPodsNotReady: {otherPodsAfter: never}}} | otherPodsAfter takes a duration
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, steps: [{taint: {}}, {replacePods: {otherPodsAfter: never}}]} | otherPodsAfter takes a duration
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, nodeSelector: {matchLabels: {a: 'b c'}}} | this label is not valid
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, nodeSelector: {matchExpressions: [{key: 'a b', operator: Exists}]}} | this label is not valid
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, nodeSelector: {matchExpressions: [{key: a, operator: In}]}} | operators In and NotIn need values
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, steps: [{cordon: {}}], mode: Try} | upported values
      SerfCluster {allowedNamespaces: {from: Selector}}          | takes a selector if from is Selector
      SerfCluster {allowedNamespaces: {selector: {matchLabels: {a: b}}}} | takes a selector if from is Selector
      SerfCluster {allowedNamespaces: {from: Selector, selector: {matchLabels: {app: 'a b'}}}} | this label is not valid
      SerfCluster {allowedNamespaces: {from: Selector, selector: {matchExpressions: [{key: app, operator: In}]}}} | operators In and NotIn need values
      SerfCluster {allowedNamespaces: {from: Selector, selector: {matchExpressions: [{key: 'a b', operator: Exists}]}}} | this label is not valid
      SerfCluster {allowedServiceNamespaces: {from: Selector}}          | takes a selector if from is Selector
      SerfCluster {allowedServiceNamespaces: {from: Selector, selector: {matchLabels: {app: 'a b'}}}} | this label is not valid
      SerfCluster {allowedServiceNamespaces: {from: Selector, selector: {matchExpressions: [{key: app, operator: In}]}}} | operators In and NotIn need values
      SerfCluster {allowedServiceNamespaces: {from: Selector, selector: {matchExpressions: [{key: 'a b', operator: Exists}]}}} | this label is not valid
      SerfHandler {clusterRef: {name: f}, events: [{type: User}], http: {port: 80}, podSelector: {matchLabels: {app: 'a b'}}} | this label is not valid
      SerfHandler {clusterRef: {name: f}, events: [{type: User}], http: {port: 80}, podSelector: {matchExpressions: [{key: app, operator: In}]}} | operators In and NotIn need values
      SerfHandler {clusterRef: {name: f}, events: [{type: User}], http: {port: 80}, podSelector: {matchExpressions: [{key: 'a b', operator: Exists}]}} | this label is not valid
      SerfQuery {clusterRef: {name: f, namespace: a/b}, name: x} | takes the name of a namespace
      SerfService {clusterRef: {name: f, namespace: a/b}, ports: [{name: a, port: 80}]} | takes the name of a namespace
      SerfHandler {clusterRef: {name: f, namespace: a/b}, events: [{type: User}], podSelector: {}, http: {port: 80}} | takes the name of a namespace
      SerfEvent {clusterRef: {name: f, namespace: a/b}, name: x} | takes the name of a namespace
      SerfEvent {clusterRef: {name: f}, name: x, expireAfter: 720h} | expireAfter takes a duration
      SerfQuery {clusterRef: {name: f}, name: x, expireAfter: 0s}   | expireAfter takes a duration
      SerfHandler {clusterRef: {name: f}, events: [{type: User}], http: {port: 80}} | spec.podSelector
      SerfHandler {clusterRef: {name: f}, podSelector: {}} | needs events, reload or both
      SerfHandler {clusterRef: {name: f}, podSelector: {}, events: [{type: User}]} | events and http need each other
      SerfHandler {clusterRef: {name: f}, podSelector: {}, reload: {configMaps: [shop/web], http: {port: 80}}} | is the name of a ConfigMap
      SerfHandler {clusterRef: {name: f}, podSelector: {}, reload: {secrets: [shop/web], http: {port: 80}}} | is the name of a Secret
      SerfHandler {clusterRef: {name: f}, podSelector: {}, reload: {http: {port: 80}}} | needs configMaps, secrets or both
      SerfHandler {clusterRef: {name: f}, podSelector: {}, reload: {secrets: [a]}} | needs either http or signal
      SerfHandler {clusterRef: {name: f}, podSelector: {}, reload: {secrets: [a], signal: {name: SIGHUP}}} | needs container, program or both
      SerfHandler {clusterRef: {name: f}, podSelector: {}, reload: {secrets: [a], signal: {name: SIGKILL, program: a}}} | SIGUSR2
      SerfHandler {clusterRef: {name: f}, podSelector: {}, reload: {secrets: [a], http: {port: 0}}} | http.port takes a number
      SerfHandler {clusterRef: {name: f}, podSelector: {}, reload: {secrets: [a], http: {port: 80, path: a}}} | starts with a slash
      SerfHandler {clusterRef: {name: f}, podSelector: {}, reload: {secrets: [a], http: {port: 80, timeout: 2m}}} | reload.http.timeout takes a duration
      SerfHandler {clusterRef: {name: f}, podSelector: {}, reload: {secrets: [a], http: {port: 80}, minReadyTime: 2h}} | minReadyTime takes a duration
      SerfCluster {nodes: {selector: {}}} | unknown field "spec.nodes"
      SerfCluster {external: {seeds: [a]}, seeds: {external: [a]}} | unknown field "spec.external", unknown field "spec.seeds.external"
      SerfCluster {agent: {logLevel: INFO}} | Unsupported value
      SerfEvent {clusterRef: {name: f}, name: x, deadline: 1m, target: {}} | unknown field "spec.deadline", unknown field "spec.target"
      SerfService {clusterRef: {name: f}, ports: [{name: a, port: 80}], selector: {}} | unknown field "spec.selector"
      SerfHandler {clusterRef: {name: f}, events: [user], podSelector: {}, http: {port: 80}} | must be of type object
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, drain: {}, steps: [{after: 1m, machine: {}}]} | unknown field "spec.drain", unknown field "spec.steps[0].machine"
      SerfCluster {agent: {handlers: [{events: [{type: MemberJoin, name: a}], command: [a]}]}} | only the types User and Query
      SerfCluster {agent: {podTemplate: {env: [{name: KSERF_HOST_IP, value: a}]}}} | the operator sets
      SerfCluster {agent: {podTemplate: {volumes: [{mountPath: /a}]}}} | exactly one of configMapName and secretName
      SerfCluster {agent: {podTemplate: {volumes: [{mountPath: /etc/kserf/rpc, secretName: a}]}}} | hides none of
      SerfCluster {agent: {podTemplate: {volumes: [{mountPath: /a, hostPath: {path: /}}]}}} | unknown field
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, traffic: {resetConnections: {podNetworks: [pods]}}} | podNetworks takes ranges
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, traffic: {resetConnections: {sparedPorts: [65536]}}} | sparedPorts takes ports
      SerfHandler {clusterRef: {name: f}, events: [{type: User}], http: {port: 80}, podSelector: {matchLabels: {%s/app: a}}} | this label is not valid
      SerfHandler {clusterRef: {name: f}, events: [{type: User}], http: {port: 80}, podSelector: {matchExpressions: [&e {key: a, operator: In, values: %n}, *e, *e, *e]}} | 64 values together
      SerfHandler {clusterRef: {name: f}, events: [&e {type: User, name: €€€€€€€€€€€€€€€€€€€€€€€€€€€€€€€€€€€€€€€€}, *e, *e, *e, *e, *e, *e, *e, *e], podSelector: {}, http: {port: 80}} | the names in events may have 1024 bytes
      SerfHandler {clusterRef: {name: f}, events: [null], podSelector: {}, http: {port: 80}} | must be of type object
      SerfHandler {clusterRef: {name: f}, events: [{type: User}], podSelector: {}, http: {port: 4294967376}} | spec.http.port
      SerfHandler {clusterRef: {name: f}, events: [{type: User}], podSelector: {}, http: {port: 80.00000000001}} | spec.http.port
      SerfHandler {clusterRef: {name: f}, events: [{type: User}], podSelector: {}, http: {port: %s}} | http.port takes a number
      SerfHandler {clusterRef: {name: f}, events: [], podSelector: {}, http: {port: 80}} | at least 1
      SerfHandler {clusterRef: {name: f}, events: [{type: MemberJoin, name: a}], podSelector: {}, http: {port: 80}} | only the types User and Query
      SerfHandler {clusterRef: {name: f}, events: [{type: User, name: 'a,query'}], podSelector: {}, http: {port: 80}} | should match
      SerfHandler {clusterRef: {name: f}, events: [{type: User}], podSelector: {}, http: {port: 0}} | http.port takes a number from 1 to 65535
      SerfHandler {clusterRef: {name: f}, events: [{type: User}], podSelector: {}, http: {port: '8080'}} | write a number without quotes
      SerfHandler {clusterRef: {name: f}, events: [{type: User}], podSelector: {}, http: {port: 80, path: reload}} | http.path starts with a slash
      SerfHandler {clusterRef: {name: f}, events: [{type: User}], podSelector: {}, http: {port: 80, path: '/a b'}} | must be percent-encoded
      SerfHandler {clusterRef: {name: f}, events: [{type: User}], podSelector: {}, http: {port: 80, timeout: 1h}} | http.timeout takes a duration
      SerfService {clusterRef: {name: f}}                        | spec.ports
      SerfService {clusterRef: {name: f}, ports: []}             | at least 1
      SerfService {clusterRef: {name: f}, ports: [{name: http}]} | spec.ports[0].port
      SerfService {clusterRef: {name: f}, ports: [{name: HTTP, port: 80}]} | lower case letters, digits
      SerfService {clusterRef: {name: f}, ports: [{name: a, port: 80, protocol: HTTP}]} | upported values
      SerfService {clusterRef: {name: f}, ports: [{name: a, port: 80}, {name: a, port: 81}]} | Duplicate value
      SerfService {clusterRef: {name: f}, ports: [{name: a, port: 80}, {name: b, port: 80}]} | need different numbers or protocols
      SerfService {clusterRef: {name: f}, ports: [{name: a, port: 80}], serviceName: 1st} | starting with a letter
      SerfService {clusterRef: {name: f}, ports: [{name: a, port: 80}], memberSelector: {tags: {'': b}}} | the name of a tag has 1 to 128 characters
      SerfService {clusterRef: {name: f}, ports: [{name: a, port: 80}], memberSelector: {tags: {a: 'b{2}'}}} | write aaa or a+ instead of a{3}
      SerfService/1st {clusterRef: {name: f}, ports: [{name: a, port: 80}]} | or set spec.serviceName
      SerfService/a23456789-123456789-123456789-123456789-123456789-123456789-123456789 {clusterRef: {name: f}, ports: [{name: a, port: 80}], serviceName: web} | at most 63 characters
      SerfService/moved {clusterRef: {name: f}, ports: [{name: a, port: 80}], serviceName: a} => {clusterRef: {name: f}, ports: [{name: a, port: 80}], serviceName: b} | spec.serviceName cannot change
      """;

  private static final String ACCEPTED =
      """
      SerfCluster {encryption: {mode: Disabled, allowUnencrypted: true}}
      SerfCluster {encryption: {mode: Secret, secretRef: {name: keys}}}
      SerfCluster {encryption: {mode: Managed, rotation: {interval: 1h30m}}}
      SerfCluster {encryption: {rotation: {interval: 1.5h}}, agent: {update: {timeout: 90000ms}}}
      SerfCluster {seeds: {additional: ['10.1.2.3:7946', 10.1.2.3, vm.example.com, '[fd00::1]:7946']}}
      SerfCluster {spectate: {seeds: ['consul.example.com:8301', '[fd00::1]'], secretRef: {name: keys}, label: blue}}
      SerfCluster {nodeSelector: {}, tolerations: []}
      SerfCluster {reloader: {enabled: true, signals: true, kubeletDirectory: /data/.k0s/kubelet}, ports: {reloader: 9750}}
      SerfCluster {nodeSelector: {matchExpressions: [{key: zone, operator: In, values: [a]}, {key: b, operator: Exists}]}}
      SerfCluster {tolerations: [{key: a, value: b}, {operator: Exists, effect: NoExecute, tolerationSeconds: 60}]}
      SerfCluster {agent: {resources: {requests: {cpu: 1, memory: 128Mi}}, handlers: [{events: [{type: User, name: deploy}], command: [/opt/deploy]}]}}
      SerfCluster {agent: {resources: {requests: {cpu: 1, memory: 128Mi}, limits: {cpu: 1, memory: 1Gi}}}}
      SerfCluster {agent: {image: 'registry.example.com:5000/agent:1.0', update: {maxUnavailable: 3, timeout: 90s}}}
      SerfCluster {nodeSelector: {matchLabels: {topology.kubernetes.io/zone: a-1, empty: ''}}}
      SerfCluster {agent: {update: {maxUnavailable: 25%}}}
      SerfCluster {agent: {tls: {issuerRef: {name: corporate, kind: ClusterIssuer}}}}
      SerfCluster {profile: Fast, failureTimeout: 2s}
      SerfCluster {allowedNamespaces: {from: Selector, selector: {matchLabels: {team: shop}, matchExpressions: [{key: a, operator: Exists}]}}}
      SerfCluster {allowedServiceNamespaces: {from: Selector, selector: {matchLabels: {team: shop}, matchExpressions: [{key: a, operator: Exists}]}}}
      SerfEvent {clusterRef: {name: f, namespace: ns}, name: x, expireAfter: 30s}
      SerfQuery {clusterRef: {name: f, namespace: ns}, name: x, expireAfter: 24h}
      SerfService {clusterRef: {name: f, namespace: ns}, ports: [{name: a, port: 80}]}
      SerfCluster {agent: {podTemplate: {env: [{name: A, value: b}], volumes: [{mountPath: /opt/handlers, configMapName: a}]}}}
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, traffic: {resetConnections: {podNetworks: [10.244.0.0/16]}}}
      SerfHandler {clusterRef: {name: f, namespace: ns}, events: [{type: User}, {type: Query, name: a b}, {type: MemberFailed}], reload: {configMaps: [web], signal: {name: SIGHUP, program: nginx}}, podSelector: {matchLabels: {app: web}, matchExpressions: [{key: a, operator: Exists}]}, http: {port: http, path: '/-/reload?a=%20b'}}
      SerfHandler {clusterRef: {name: f}, podSelector: {}, reload: {secrets: [a], minReadyTime: 0s, http: {port: 80, method: PUT, body: Empty, tls: {}, header: {name: A, secretKeyRef: {name: a, key: b}}}}}
      SerfCluster {tags: {role: db}, nodeLabelsAsTags: [topology.kubernetes.io/zone]}
      SerfEvent {clusterRef: {name: f, namespace: ns}, name: x, payload: %s%s}
      SerfQuery {clusterRef: {name: f, namespace: ns}, name: x, payload: %s%s}
      SerfHandler {clusterRef: {name: f}, events: [{type: User}], podSelector: {matchExpressions: []}, http: {port: 80}}
      SerfEvent {clusterRef: {name: f}, name: x, payload: a, ttlAfterFinished: 1h30m}
      SerfEvent {clusterRef: {name: f}, name: x, payloadBase64: YWE=, memberSelector: {tags: {env: 'prod|test'}, names: [a, b]}}
      SerfEvent {clusterRef: {name: f}, name: x, payloadFrom: {secretKeyRef: {name: c, key: k}}, coalesce: false}
      SerfQuery {clusterRef: {name: f}, name: x, payload: a, timeout: 90s, relayFactor: 2, ttlAfterFinished: 10m}
      SerfQuery {clusterRef: {name: f}, name: x, payloadBase64: YQ==, memberSelector: {tags: {env: prod}}}
      SerfQuery {clusterRef: {name: f}, name: x, payloadFrom: {configMapKeyRef: {name: c, key: k}}}
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, steps: [{cordon: {}}], limits: {maxUnhealthy: 3, maxUnhealthyPerZone: 1}, nodeSelector: {matchLabels: {pool: a}, matchExpressions: [{key: b, operator: Exists}]}}
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, steps: [{cordon: {}}], evidence: {minObservers: 4}}
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, steps: [{cordon: {}}], evidence: {probePort: 10250}}
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, steps: [{event: {name: node-lost, payload: 'gone: $(KSERF_NODE)', undoName: node-back}, timeout: 30s}], announce: {delay: 0s}}
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, steps: [{after: 30s, fence: {methods: [{webhook: {url: 'https://example.org', secretRef: {name: s}}}, {job: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: a}]}}}}]}}], evidence: {probePort: 10250}}
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, steps: [{after: 30s, fence: {methods: [{redfish: {secretRef: {name: $(KSERF_NODE)}}}, {fenceAgent: {name: fence_pve, nodeSelector: {a: b}, secretRef: {name: $(KSERF_NODE)}}}], allowControlPlane: true}}], limits: {maxFenced: 2}}
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, steps: [{event: {name: x}}, {cordon: {}}, {after: 1m, evict: {}, timeout: 10m}], evidence: {rebootTimeout: 10m, addressTags: [storage]}}
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, steps: [{job: {template: {metadata: {labels: {a: b}}, spec: {restartPolicy: OnFailure, serviceAccountName: x, containers: [{name: a, image: a, args: [b]}]}}}}, {after: 5m, deleteMachine: {}}]}
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, steps: [{webhook: {url: 'https://example.org:8443/x?y=z', secretRef: {name: s}}}, {webhook: {url: 'http://127.0.0.1:8080', secretRef: {name: s}}}]}
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, steps: [{after: 0s, taint: {key: status-taint.cluster-autoscaler.kubernetes.io/kserf-unreachable, value: 'yes', effect: NoExecute}}], mode: Observe}
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, traffic: {markPodsNotReady: {enabled: false, otherPodsAfter: 1m}}}
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, steps: [{taint: {}}, {replacePods: {otherPodsAfter: 2m, deleteEmptyDirData: true}}]}
      SerfService {clusterRef: {name: f}, ports: [{name: dns, port: 53}, {name: dns-udp, port: 53, protocol: UDP}], memberSelector: {tags: {role: dns}}}
      SerfService/1st {clusterRef: {name: f}, ports: [{name: http, port: 80, portFromTag: port}], serviceName: web}
      SerfHealing {%h, steps: [{cordon: {}}]}
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, grayFailures: {enabled: true, nodeConditions: [{type: KernelDeadlock}, {type: GpuHealthy, status: 'False'}], steps: [{taint: {}}, {after: 3m, evict: {}}]}}
      SerfFence {%f, after: 30s}
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, steps: [{after: 1m, fence: {acceptShutdownTaint: true, methods: [{fenceAgent: {name: fence_aws, plugFrom: ProviderID, nodeSelector: {a: b}, secretRef: {name: aws}}}]}}]}
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, steps: [{after: 1m, fence: {beforeRelease: {webhook: {url: 'https://example.org', secretRef: {name: s}}}}}]}
      SerfHealingPolicy {clusterRef: {name: f, namespace: ns}, steps: [{after: 1m, fence: {beforeRelease: {job: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: a}]}}}}}}]}
      """;

  private static final String HEALING_FIELDS =
      """
      policy: {name: p, uid: p}, clusterRef: {name: f, namespace: ns}, node: {name: a, uid: a}, address: 10.0.0.1, mode: Observe, \
      announce: {}, evidence: silent, failureTime: '2026-01-01T00:00:00Z', startTime: '2026-01-01T00:00:00Z'\
      """;

  private static final String FENCE_FIELDS =
      """
      policy: {name: p, uid: p}, healing: {name: h, uid: h}, clusterRef: {name: f, namespace: ns}, node: {name: a, uid: a}, \
      evidence: silent, startTime: '2026-01-01T00:00:00Z', timeout: 1m, fence: {}\
      """;

  private Manifests() {}

  /**
   * A manifest that must be rejected.
   *
   * @param before the existing manifest, if this one is a change of it
   * @param advice a part of the API server's message
   */
  record Refused(String kind, String manifest, Optional<String> before, String advice) {}

  /** A manifest that must be accepted. */
  record Accepted(String kind, String manifest) {}

  static Stream<Refused> refused() {
    return REFUSED.lines().map(Manifests::refused);
  }

  static Stream<Accepted> accepted() {
    return ACCEPTED.lines().map(line -> new Accepted(kind(line), manifest(line, spec(line))));
  }

  private static Refused refused(String line) {
    int bar = line.lastIndexOf('|');
    var what = line.substring(0, bar).strip();
    var advice = line.substring(bar + 1).strip();
    int change = what.indexOf(" => ");
    if (change < 0) {
      return new Refused(kind(what), manifest(what, spec(what)), Optional.empty(), advice);
    }
    var before = what.substring(0, change);
    return new Refused(
        kind(what),
        manifest(before, what.substring(change + 4)),
        Optional.of(manifest(before, spec(before))),
        advice);
  }

  private static String head(String line) {
    return line.substring(0, line.indexOf(' '));
  }

  private static String kind(String line) {
    return head(line).split("/")[0];
  }

  private static String spec(String line) {
    return line.substring(line.indexOf(' ') + 1).strip();
  }

  private static String manifest(String line, String spec) {
    var parts = head(line).split("/");
    return of(parts[0], parts.length > 1 ? parts[1] : "fleet", spec);
  }

  /**
   * In the spec, {@code %s} stands for a text of 512 bytes (498 for a SerfCluster), {@code %u} for
   * one of 300 letters and 600 bytes, {@code %n} for the names of too many members, and {@code %h}
   * for the fields of a SerfHealing except its steps. {@code %f} stands for those of a SerfFence
   * except its delay.
   */
  static String of(String kind, String name, String spec) {
    return """
        apiVersion: kserf.io/v1alpha1
        kind: %s
        metadata: {name: %s, namespace: %s}
        spec: %s
        """
        .formatted(
            kind,
            name,
            NAMESPACE,
            spec.replace("%s", "x".repeat(kind.equals("SerfCluster") ? 498 : 512))
                .replace("%f", FENCE_FIELDS)
                .replace("%h", HEALING_FIELDS)
                .replace("%u", "ä".repeat(300))
                .replace("%n", many().toString()));
  }

  private static List<String> many() {
    return Stream.iterate(0, i -> i + 1).limit(20).map(i -> "n".repeat(60) + i).toList();
  }
}
