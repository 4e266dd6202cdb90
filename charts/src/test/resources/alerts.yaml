# Input for promtool test rules. Each alert has a series that fires it, and an earlier time at which it must not fire.
rule_files: [rules.yaml]
evaluation_interval: 1m
tests:
  - interval: 1m
    input_series:
      - {series: 'serf_agent_members{job="a/fleet-agent", pod="p1", status="failed"}', values: "0x9 1x30"}
      - {series: 'serf_agent_members{job="a/fleet-agent", pod="p1", status="alive"}', values: "3x9 2x30"}
      - {series: 'serf_agent_members{job="a/fleet-agent", pod="p2", status="alive"}', values: "3x39"}
      - {series: 'serf_agent_member_flap_total{job="a/fleet-agent", pod="p1"}', values: "0x9 1+1x30"}
      - {series: 'serf_agent_memberlist_dropped_total{job="a/fleet-agent", pod="p1", reason="undecryptable"}', values: "0x9 1+10x30"}
      - {series: 'serf_agent_memberlist_dropped_total{job="a/fleet-agent", pod="p1", reason="misdirected"}', values: "0+10x39"}
      - {series: 'serf_agent_memberlist_health_score{job="a/fleet-agent", pod="p1"}', values: "0 1x4 0x4 1x30"}
      - {series: 'serf_operator_leader{pod="o1"}', values: "1x9 0x30"}
      - {series: 'serf_operator_leader{pod="o2"}', values: "0x39"}
      - {series: 'serf_operator_agents{state="silent"}', values: "0x9 2x30"}
      - {series: 'serf_operator_reconcile_seconds_count{kind="serfcluster", outcome="failed"}', values: "0x9 1+1x30"}
      - {series: 'serf_operator_healing_total{result="held", reason="Storm"}', values: "0x9 1x30"}
      - {series: 'serf_operator_gray_failure{node="a",reason="PodsUnreachable",message="4 of 4 nodes reach a, but none reaches its pods"}', values: "_x10 1x5"}
      - {series: 'serf_operator_fence_preflight_failures{policy="failover"}', values: "0x9 1x30"}
      - {series: 'serf_operator_fence_problem{node="n0", problem="machine_off"}', values: "1 stale _x8 1x29"}
      - {series: 'serf_operator_fence_problem{node="n1", problem="no_proof"}', values: "1 stale _x8 1x29"}
      - {series: 'serf_operator_fence_problem{node="n2", problem="not_released"}', values: "1 stale _x8 1x29"}
      - {series: 'serf_operator_fence_problem{node="n3", problem="needs_user"}', values: "1 stale _x8 1x29"}
    alert_rule_test:
      - {eval_time: 9m, alertname: SerfMembersFailed}
      - eval_time: 25m
        alertname: SerfMembersFailed
        exp_alerts:
          - exp_labels: {severity: warning, job: a/fleet-agent}
            exp_annotations: {summary: "a/fleet-agent: 1 failed"}
      - {eval_time: 9m, alertname: SerfMembersDisagree}
      - eval_time: 25m
        alertname: SerfMembersDisagree
        exp_alerts:
          - exp_labels: {severity: warning, job: a/fleet-agent}
            exp_annotations: {summary: Agents of a/fleet-agent see different numbers of members}
      - {eval_time: 9m, alertname: SerfMembersFlap}
      - eval_time: 25m
        alertname: SerfMembersFlap
        exp_alerts:
          - exp_labels: {severity: warning, job: a/fleet-agent}
            exp_annotations: {summary: Members of a/fleet-agent repeatedly fail and recover}
      - {eval_time: 9m, alertname: SerfAgentDropsPackets}
      - eval_time: 25m
        alertname: SerfAgentDropsPackets
        exp_alerts:
          - exp_labels: {severity: warning, job: a/fleet-agent, pod: p1, reason: undecryptable}
            exp_annotations: {summary: "Agent p1 drops packets from other members: undecryptable"}
      - {eval_time: 9m, alertname: SerfAgentOverloaded}
      - eval_time: 25m
        alertname: SerfAgentOverloaded
        exp_alerts:
          - exp_labels: {severity: warning, job: a/fleet-agent, pod: p1}
            exp_annotations: {summary: Agent p1 has been slow to answer or receive probes for 10 minutes}
      - {eval_time: 9m, alertname: KserfOperatorMissing}
      - eval_time: 25m
        alertname: KserfOperatorMissing
        exp_alerts:
          - exp_labels: {severity: critical}
            exp_annotations: {summary: "No operator leads, so status is not updated and nothing is healed"}
      - {eval_time: 9m, alertname: KserfAgentsSilent}
      - eval_time: 30m
        alertname: KserfAgentsSilent
        exp_alerts:
          - exp_labels: {severity: warning}
            exp_annotations: {summary: "Agents that do not answer the operator: 2"}
      - {eval_time: 9m, alertname: KserfReconcilesFail}
      - eval_time: 25m
        alertname: KserfReconcilesFail
        exp_alerts:
          - exp_labels: {severity: warning, kind: serfcluster}
            exp_annotations: {summary: The operator fails to process resources of kind serfcluster}
      - {eval_time: 9m, alertname: KserfHealingHeld}
      - eval_time: 20m
        alertname: KserfHealingHeld
        exp_alerts:
          - exp_labels: {severity: warning, reason: Storm}
            exp_annotations: {summary: "A lost node is not healed: Storm"}
      - {eval_time: 5m, alertname: KserfGrayFailure}
      - eval_time: 11m
        alertname: KserfGrayFailure
        exp_alerts:
          - exp_labels: {severity: warning, node: a, reason: PodsUnreachable, message: "4 of 4 nodes reach a, but none reaches its pods"}
            exp_annotations: {summary: "4 of 4 nodes reach a, but none reaches its pods"}
      - {eval_time: 20m, alertname: KserfFenceUnusable}
      - eval_time: 30m
        alertname: KserfFenceUnusable
        exp_alerts:
          - exp_labels: {severity: warning, policy: failover}
            exp_annotations: {summary: "Policy failover could not fence some nodes: see its condition FencingReady"}
      - {eval_time: 10m, alertname: KserfMachineStaysOff}
      - eval_time: 16m
        alertname: KserfMachineStaysOff
        exp_alerts:
          - exp_labels: {severity: critical, node: n0}
            exp_annotations: {summary: "Kserf has turned node n0 off, and cannot turn it on yet: run kubectl get serffences --output wide"}
      - {eval_time: 10m, alertname: KserfFenceWithoutProof}
      - eval_time: 16m
        alertname: KserfFenceWithoutProof
        exp_alerts:
          - exp_labels: {severity: critical, node: n1}
            exp_annotations: {summary: "No fence method can prove that node n1 is off: run kubectl get serffences --output wide"}
      - {eval_time: 10m, alertname: KserfFenceStuck}
      - eval_time: 16m
        alertname: KserfFenceStuck
        exp_alerts:
          - exp_labels: {severity: critical, node: n2}
            exp_annotations: {summary: "Node n2 was fenced, but its pods cannot be released: run kubectl get serffences --output wide"}
      - {eval_time: 10m, alertname: KserfFenceNeedsUser}
      - eval_time: 16m
        alertname: KserfFenceNeedsUser
        exp_alerts:
          - exp_labels: {severity: critical, node: n3}
            exp_annotations: {summary: "The fence of node n3 waits for a user: run kubectl get serffences --output wide"}
