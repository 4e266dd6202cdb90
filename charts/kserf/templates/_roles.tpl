{{/*
Renders a file in files/roles, which is generated for kserf-system, with the names and namespaces of this release.
  root       the chart's context
  file       the file name
  namespace  the namespace that replaces kserf-system in the objects' metadata
  without    cluster-scoped objects with this name are omitted
  namespaced turns ClusterRoles and their bindings into Roles and RoleBindings
*/}}
{{- define "kserf.roles" -}}
{{- $root := .root }}
{{- $without := .without | default "" }}
{{- $suffix := include "kserf.suffix" $root }}
{{- $account := include "kserf.serviceAccount" $root }}
{{- $user := printf "system:serviceaccount:%s:%s" $root.Release.Namespace $account }}
{{- range $text := regexSplit "(?m)^---$" ($root.Files.Get (printf "files/roles/%s" .file)) -1 }}
{{- if $.namespaced }}{{ $text = replace "ClusterRole" "Role" $text }}{{ end }}
{{- $object := $text | replace "system:serviceaccount:kserf-system:kserf-operator" $user | fromYaml }}
{{- $metadata := $object.metadata }}
{{- if $.namespaced }}{{ $_ := set $metadata "namespace" "kserf-system" }}{{ end }}
{{- if or $metadata.namespace (ne $metadata.name $without) }}
{{- if eq ($metadata.namespace | default "") "kserf-system" }}
{{- $_ := set $metadata "namespace" $.namespace }}
{{- else }}
{{- $_ := set $metadata "name" (print $metadata.name $suffix) }}
{{- with $object.roleRef }}{{ $_ := set . "name" (print .name $suffix) }}{{ end }}
{{- if eq $object.kind "ValidatingAdmissionPolicyBinding" }}{{ $_ := set $object.spec "policyName" $metadata.name }}{{ end }}
{{- end }}
{{- range $object.subjects }}{{ $_ := set . "namespace" $root.Release.Namespace }}{{ $_ := set . "name" $account }}{{ end }}
{{- with $root.Values.commonAnnotations }}{{ $_ := set $metadata "annotations" . }}{{ end }}
{{- $_ := set $metadata "labels" (merge (include "kserf.labels" $root | fromYaml) $metadata.labels) }}
---
{{ toYaml $object }}
{{- end }}
{{- end }}
{{- end }}
