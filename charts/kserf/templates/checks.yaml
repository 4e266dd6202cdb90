{{- /* Rejects values that cannot work and that a schema cannot check. Renders nothing. */}}
{{- $instead := dict
  "KSERF_WATCH_NAMESPACES" "set watchNamespaces, which also determines the roles"
  "KSERF_AGENT_IMAGE" "set agent.image"
  "KSERF_LEADER_ELECTION" "leave it out: the chart's operators always elect a leader"
  "KSERF_NAMESPACE" "leave it out: it is the release's namespace"
  "KSERF_INSTANCE" "leave it out: it is the pod's name"
  "KSERF_UNINSTALL_CHECK" "set uninstallCheck.enabled"
  "KSERF_NODE_NAME" "leave it out: it is the pod's node" }}
{{- range $name, $_ := .Values.operator.env }}
{{- if hasKey $instead $name }}
{{- fail (printf "operator.env.%s is set by the chart: %s" $name (get $instead $name)) }}
{{- end }}
{{- end }}
{{- range $name, $_ := merge (dict) .Values.commonLabels .Values.operator.podLabels }}
{{- if regexMatch "^(app.kubernetes.io/(name|instance|version|part-of|managed-by)|helm.sh/chart)$" $name }}
{{- fail (printf "label %s is set by the chart: choose another" $name) }}
{{- end }}
{{- end }}
{{- $volumes := dict }}
{{- range .Values.operator.volumes }}{{ $_ := set $volumes .name true }}{{ end }}
{{- range .Values.operator.volumeMounts }}
{{- if not (hasKey $volumes .name) }}
{{- fail (printf "operator.volumeMounts names volume %s: add it to operator.volumes" .name) }}
{{- end }}
{{- end }}
{{- with .Values.operator.image.repository }}
{{- if regexMatch "[:@][^/]*$" . }}
{{- fail (printf "operator.image.repository %s has a tag: put what follows the name into operator.image.tag" .) }}
{{- end }}
{{- end }}
{{- with include "kserf.conflicts" . | trim }}
{{- fail . }}
{{- end }}
{{- if .Values.cluster.create }}
{{- $namespace := include "kserf.clusterNamespace" . }}
{{- if and .Values.watchNamespaces (not (has $namespace .Values.watchNamespaces)) }}
{{- fail (printf "the operator would not manage SerfCluster %s in namespace %s: add %s to watchNamespaces, or set cluster.namespace to one of %s" .Values.cluster.name $namespace $namespace (join ", " .Values.watchNamespaces)) }}
{{- end }}
{{- if and ((.Values.cluster.spec).reloader).enabled .Values.rbac.create (not .Values.reload.enabled) }}
{{- fail "cluster.spec.reloader needs more permissions: set reload.enabled=true" }}
{{- end }}
{{- with include "kserf.refusesAgents" . }}
{{- fail (printf "namespace %s enforces Pod Security level %s, which refuses agents as they use the host's network: kubectl label namespace %s pod-security.kubernetes.io/enforce=privileged --overwrite, or set cluster.namespace to another" $namespace . $namespace) }}
{{- end }}
{{- end }}
