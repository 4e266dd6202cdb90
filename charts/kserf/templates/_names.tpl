{{/* The labels of all objects in the release. */}}
{{- define "kserf.labels" -}}
app.kubernetes.io/part-of: kserf
app.kubernetes.io/managed-by: {{ .Release.Service }}
app.kubernetes.io/instance: {{ .Release.Name }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
helm.sh/chart: {{ printf "%s-%s" .Chart.Name .Chart.Version | replace "+" "_" }}
{{- with .Values.commonLabels }}
{{ toYaml . }}
{{- end }}
{{- end }}

{{/* The name of the operator's Deployment. */}}
{{- define "kserf.fullname" -}}
{{- .Values.fullnameOverride | default "kserf-operator" }}
{{- end }}

{{/* The operator's ServiceAccount. */}}
{{- define "kserf.serviceAccount" -}}
{{- .Values.serviceAccount.name | default (include "kserf.fullname" .) }}
{{- end }}

{{/*
The suffix for objects outside the release's namespace, whose names could collide with another release. It is empty in
kserf-system, so that the names match the docs. Under helm lint, the namespace may be unset.
*/}}
{{- define "kserf.suffix" -}}
{{- with .Release.Namespace }}{{ if ne . "kserf-system" }}-{{ . }}{{ end }}{{ end }}
{{- end }}

{{/* The namespace of the first SerfCluster. */}}
{{- define "kserf.clusterNamespace" -}}
{{- .Values.cluster.namespace | default (first .Values.watchNamespaces) | default .Release.Namespace }}
{{- end }}

{{/*
The Pod Security level that the first SerfCluster's namespace enforces, if agents cannot run there. It is empty when the chart is
rendered offline, because only a real API server lists its kinds.
*/}}
{{- define "kserf.refusesAgents" -}}
{{- if .Capabilities.APIVersions.Has "v1/Namespace" }}
{{- $namespace := lookup "v1" "Namespace" "" (include "kserf.clusterNamespace" .) }}
{{- $level := dig "metadata" "labels" "pod-security.kubernetes.io/enforce" "" $namespace }}
{{- if has $level (list "baseline" "restricted") }}{{ $level }}{{ end }}
{{- end }}
{{- end }}
