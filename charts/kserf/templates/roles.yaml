{{- if .Values.serviceAccount.create }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ include "kserf.serviceAccount" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "kserf.labels" . | nindent 4 }}
  {{- with merge (dict) .Values.serviceAccount.annotations .Values.commonAnnotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
{{- end }}
{{- if .Values.rbac.create }}
{{- $namespace := .Release.Namespace }}
{{- if .Values.watchNamespaces }}
{{- include "kserf.roles" (dict "root" . "file" "base.yaml" "namespace" $namespace "without" "kserf-operator") }}
{{- range .Values.watchNamespaces }}
{{- include "kserf.roles" (dict "root" $ "file" "namespaced.yaml" "namespace" .) }}
{{- end }}
{{- else }}
{{- include "kserf.roles" (dict "root" . "file" "base.yaml" "namespace" $namespace) }}
{{- end }}
{{- if .Values.reload.enabled }}
{{- range .Values.watchNamespaces }}
{{- include "kserf.roles" (dict "root" $ "file" "reload.yaml" "namespace" . "namespaced" true) }}
{{- else }}
{{- include "kserf.roles" (dict "root" $ "file" "reload.yaml" "namespace" $namespace) }}
{{- end }}
{{- end }}
{{- if .Values.healing.enabled }}
{{- include "kserf.roles" (dict "root" . "file" "healing.yaml" "namespace" $namespace) }}
{{- end }}
{{- end }}
