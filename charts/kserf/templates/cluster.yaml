{{- $there := false }}
{{- if .Capabilities.APIVersions.Has "kserf.io/v1alpha1/SerfCluster" }}
{{- $there = lookup "kserf.io/v1alpha1" "SerfCluster" (include "kserf.clusterNamespace" .) .Values.cluster.name }}
{{- end }}
{{- if and .Values.cluster.create (not $there) }}
apiVersion: kserf.io/v1alpha1
kind: SerfCluster
metadata:
  name: {{ .Values.cluster.name }}
  namespace: {{ include "kserf.clusterNamespace" . }}
  labels:
    app.kubernetes.io/part-of: kserf
  annotations:
    # This is a hook, because Helm cannot create an object whose CRD is installed by the same release.
    helm.sh/hook: post-install,post-upgrade
    # With the default policy, Helm would first delete an existing SerfCluster of this name, and all its agents.
    helm.sh/hook-delete-policy: hook-failed
spec: {{- toYaml .Values.cluster.spec | nindent 2 }}
{{- end }}
