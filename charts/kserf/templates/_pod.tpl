{{/* The pod fields that the operator and the uninstall check share. */}}
{{- define "kserf.podSettings" -}}
serviceAccountName: {{ include "kserf.serviceAccount" . }}
{{- with .Values.operator.imagePullSecrets }}
imagePullSecrets:
  {{- range . }}
  - name: {{ . }}
  {{- end }}
{{- end }}
{{- with .Values.operator.priorityClassName }}
priorityClassName: {{ . }}
{{- end }}
{{- with .Values.operator.nodeSelector }}
nodeSelector: {{- toYaml . | nindent 2 }}
{{- end }}
{{- with .Values.operator.tolerations }}
tolerations: {{- toYaml . | nindent 2 }}
{{- end }}
securityContext:
  runAsNonRoot: true
  seccompProfile: {type: RuntimeDefault}
volumes:
  - name: tmp
    emptyDir: {}
  {{- with .Values.operator.volumes }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
{{- end }}

{{/* The container fields that the operator and the uninstall check share. */}}
{{- define "kserf.containerSettings" -}}
image: {{ printf "%s:%s" .Values.operator.image.repository (.Values.operator.image.tag | default .Chart.AppVersion) }}
{{- if ne .Values.operator.image.pullPolicy "IfNotPresent" }}
imagePullPolicy: {{ .Values.operator.image.pullPolicy }}
{{- end }}
resources: {{- toYaml .Values.operator.resources | nindent 2 }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: {drop: [ALL]}
volumeMounts:
  - {name: tmp, mountPath: /tmp}
  {{- with .Values.operator.volumeMounts }}
  {{- toYaml . | nindent 2 }}
  {{- end }}
{{- end }}
