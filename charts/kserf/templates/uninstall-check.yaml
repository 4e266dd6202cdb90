{{- if .Values.uninstallCheck.enabled }}
apiVersion: batch/v1
kind: Job
metadata:
  # If the Job fails, older versions of Helm print only its name.
  name: kserf-uninstall-check-see-its-log
  namespace: {{ .Release.Namespace }}
  labels:
    app.kubernetes.io/name: kserf-uninstall-check
    {{- include "kserf.labels" . | nindent 4 }}
  annotations:
    helm.sh/hook: pre-delete
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
    helm.sh/hook-output-log-policy: hook-failed
    {{- with .Values.commonAnnotations }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  backoffLimit: 0
  # If the pod cannot start, the Job fails before Helm's default timeout of five minutes.
  activeDeadlineSeconds: 240
  # Helm does not delete a failed Job when the user then uninstalls with --no-hooks.
  ttlSecondsAfterFinished: 3600
  template:
    metadata:
      labels:
        # The sidecar of a service mesh would keep the Job from ending.
        {{- merge (dict "sidecar.istio.io/inject" "false") (.Values.operator.podLabels | default dict) (.Values.commonLabels | default dict) | toYaml | nindent 8 }}
        app.kubernetes.io/name: kserf-uninstall-check
        app.kubernetes.io/part-of: kserf
      annotations: {{- merge (dict "linkerd.io/inject" "disabled") (.Values.operator.podAnnotations | default dict) | toYaml | nindent 8 }}
    spec:
      restartPolicy: Never
      {{- include "kserf.podSettings" . | nindent 6 }}
      {{- with (.Values.operator.affinity).nodeAffinity }}
      affinity:
        nodeAffinity: {{- toYaml . | nindent 10 }}
      {{- end }}
      containers:
        - name: check
          {{- include "kserf.containerSettings" . | nindent 10 }}
          env:
            {{- include "kserf.environment" . | nindent 12 }}
            - name: KSERF_UNINSTALL_CHECK
              value: helm rollback {{ .Release.Name }} {{ .Release.Revision }} --namespace {{ .Release.Namespace }}
            {{- if not (hasKey (.Values.operator.env | default dict) "QUARKUS_LOG_CONSOLE_LEVEL") }}
            - name: QUARKUS_LOG_CONSOLE_LEVEL
              value: WARN
            {{- end }}
{{- end }}
