# Resources for the Prometheus Operator. AlertsTest tests the rules, and docs/reference/metrics.md explains how to respond to each alert.
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: kserf-operator
  namespace: kserf-system
  labels: {app.kubernetes.io/part-of: kserf}
spec:
  selector:
    matchLabels: {app.kubernetes.io/name: kserf-operator}
  podMetricsEndpoints:
    - {port: http, path: /metrics}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: kserf
  namespace: kserf-system
  labels: {app.kubernetes.io/part-of: kserf}
spec:
  groups:
    - name: kserf
      rules:
        - alert: SerfMembersFailed
          expr: max by (job) (serf_agent_members{status="failed"}) > 0
          for: 10m
          labels: {severity: warning}
          annotations:
            summary: "{{ $labels.job }}: {{ $value }} failed"
        - alert: SerfMembersDisagree
          expr: max by (job) (serf_agent_members{status="alive"}) != min by (job) (serf_agent_members{status="alive"})
          for: 5m
          labels: {severity: warning}
          annotations:
            summary: "Agents of {{ $labels.job }} see different numbers of members"
        - alert: SerfMembersFlap
          expr: max by (job) (increase(serf_agent_member_flap_total[30m])) > 3
          labels: {severity: warning}
          annotations:
            summary: "Members of {{ $labels.job }} repeatedly fail and recover"
        - alert: SerfAgentDropsPackets
          expr: sum by (job, pod, reason) (increase(serf_agent_memberlist_dropped_total{reason!="misdirected"}[15m])) > 20
          labels: {severity: warning}
          annotations:
            summary: "Agent {{ $labels.pod }} drops packets from other members: {{ $labels.reason }}"
        - alert: SerfAgentOverloaded
          expr: min_over_time(serf_agent_memberlist_health_score[10m]) > 0
          labels: {severity: warning}
          annotations:
            summary: "Agent {{ $labels.pod }} has been slow to answer or receive probes for 10 minutes"
        - alert: KserfOperatorMissing
          expr: absent(serf_operator_leader == 1)
          for: 5m
          labels: {severity: critical}
          annotations:
            summary: No operator leads, so status is not updated and nothing is healed
        - alert: KserfAgentsSilent
          expr: max(serf_operator_agents{state="silent"}) > 0
          for: 15m
          labels: {severity: warning}
          annotations:
            summary: "Agents that do not answer the operator: {{ $value }}"
        - alert: KserfReconcilesFail
          expr: sum by (kind) (increase(serf_operator_reconcile_seconds_count{outcome="failed"}[15m])) > 5
          labels: {severity: warning}
          annotations:
            summary: "The operator fails to process resources of kind {{ $labels.kind }}"
        - alert: KserfHealingHeld
          expr: sum by (reason) (increase(serf_operator_healing_total{result="held", reason!="Exempt"}[15m])) > 0
          labels: {severity: warning}
          annotations:
            summary: "A lost node is not healed: {{ $labels.reason }}"
        - alert: KserfGrayFailure
          expr: max by (node, reason, message) (serf_operator_gray_failure) > 0
          for: 30s
          labels: {severity: warning}
          annotations:
            summary: "{{ $labels.message }}"
        - alert: KserfFenceUnusable
          expr: max by (policy) (serf_operator_fence_preflight_failures) > 0
          for: 15m
          labels: {severity: warning}
          annotations:
            summary: "Policy {{ $labels.policy }} could not fence some nodes: see its condition FencingReady"
        # Only the leading operator has this metric. The range bridges a change of the leader.
        - alert: KserfMachineStaysOff
          expr: max by (node) (max_over_time(serf_operator_fence_problem{problem="machine_off"}[1m])) > 0
          for: 5m
          labels: {severity: critical}
          annotations:
            summary: "Kserf has turned node {{ $labels.node }} off, and cannot turn it on yet: run kubectl get serffences --output wide"
        - alert: KserfFenceWithoutProof
          expr: max by (node) (max_over_time(serf_operator_fence_problem{problem="no_proof"}[1m])) > 0
          for: 5m
          labels: {severity: critical}
          annotations:
            summary: "No fence method can prove that node {{ $labels.node }} is off: run kubectl get serffences --output wide"
        - alert: KserfFenceStuck
          expr: max by (node) (max_over_time(serf_operator_fence_problem{problem="not_released"}[1m])) > 0
          for: 5m
          labels: {severity: critical}
          annotations:
            summary: "Node {{ $labels.node }} was fenced, but its pods cannot be released: run kubectl get serffences --output wide"
        - alert: KserfFenceNeedsUser
          expr: max by (node) (max_over_time(serf_operator_fence_problem{problem="needs_user"}[1m])) > 0
          for: 2m
          labels: {severity: critical}
          annotations:
            summary: "The fence of node {{ $labels.node }} waits for a user: run kubectl get serffences --output wide"
