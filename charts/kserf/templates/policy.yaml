{{- with .Values.healing.policy.sample }}
{{- $policy := $.Files.Get (printf "files/samples/%s.yaml" .) | fromYaml }}
{{- $cluster := dict "clusterRef" (dict "namespace" (include "kserf.clusterNamespace" $) "name" $.Values.cluster.name) }}
{{- $spec := mergeOverwrite $policy.spec $cluster $.Values.healing.policy.spec }}
{{- if and (not $.Values.healing.enabled) (or (eq $spec.mode "Enforce") (dig "traffic" "resetConnections" "enabled" false $spec)) }}
{{- fail (printf "healing.policy.sample %s in mode %s needs the permissions for healing: set healing.enabled=true" . $spec.mode) }}
{{- end }}
{{- $exists := false }}
{{- if $.Capabilities.APIVersions.Has "kserf.io/v1alpha1/SerfHealingPolicy" }}
{{- $exists = lookup "kserf.io/v1alpha1" "SerfHealingPolicy" "" $policy.metadata.name }}
{{- range (lookup "kserf.io/v1alpha1" "SerfHealingPolicy" "" "").items }}
{{- if and (not $exists) (deepEqual .spec.clusterRef $spec.clusterRef) }}
{{- fail (printf "SerfHealingPolicy %s would stay in effect beside the sample: delete it, or unset healing.policy.sample" .metadata.name) }}
{{- end }}
{{- end }}
{{- end }}
{{- if not $exists }}
apiVersion: kserf.io/v1alpha1
kind: SerfHealingPolicy
metadata:
  name: {{ $policy.metadata.name }}
  labels:
    app.kubernetes.io/part-of: kserf
  annotations:
    # This is a hook for the same reasons as the SerfCluster.
    helm.sh/hook: post-install,post-upgrade
    helm.sh/hook-delete-policy: hook-failed
spec: {{- toYaml $spec | nindent 2 }}
{{- end }}
{{- end }}
