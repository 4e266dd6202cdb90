{{/* The operator's environment. Even a single replica needs leader election, because two pods run during a rollout. */}}
{{- define "kserf.environment" -}}
- name: KSERF_LEADER_ELECTION
  value: "true"
- name: KSERF_NAMESPACE
  valueFrom: {fieldRef: {apiVersion: v1, fieldPath: metadata.namespace}}
- name: KSERF_INSTANCE
  valueFrom: {fieldRef: {apiVersion: v1, fieldPath: metadata.name}}
- name: KSERF_NODE_NAME
  valueFrom: {fieldRef: {apiVersion: v1, fieldPath: spec.nodeName}}
{{- with .Values.watchNamespaces }}
- name: KSERF_WATCH_NAMESPACES
  value: {{ join "," . }}
{{- end }}
{{- with .Values.agent.image }}
- name: KSERF_AGENT_IMAGE
  value: {{ . }}
{{- end }}
{{- range $name, $value := .Values.operator.env }}
- name: {{ $name }}
  {{- if kindIs "map" $value }}
  {{- toYaml $value | nindent 2 }}
  {{- else }}
  value: {{ $value | quote }}
  {{- end }}
{{- end }}
{{- end }}
