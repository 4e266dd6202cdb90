{{/*
Renders an error message if another operator, found by its ClusterRoleBinding, manages the same SerfClusters, because each would
revert the other's changes. If both list the same namespace, Helm itself reports the conflicting Role.
*/}}
{{- define "kserf.conflicts" -}}
{{- if .Capabilities.APIVersions.Has "v1/Namespace" }}
{{- range (lookup "rbac.authorization.k8s.io/v1" "ClusterRoleBinding" "" "").items }}
{{- $labels := .metadata.labels | default dict }}
{{- $home := (first (.subjects | default (list dict))).namespace }}
{{- if and (eq (get $labels "app.kubernetes.io/part-of") "kserf") (ne $home $.Release.Namespace) }}
{{- if has .roleRef.name (list "kserf-operator" (printf "kserf-operator-%s" $home)) }}
the operator in namespace {{ $home }} watches all namespaces: remove it, or first set its watchNamespaces
{{- else if and (hasPrefix "kserf-operator-nodes" .roleRef.name) (not $.Values.watchNamespaces) }}
the operator in namespace {{ $home }} watches some namespaces, and this one would watch all: set watchNamespaces to others, or remove that one first
{{- end }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
