{{- /*
Renders all resources. Each file _NAME.tpl defines some of them. They pass through here to get the namespace, the labels
of the release and the user's patches, and so that a patch which matches nothing can be rejected.
*/ -}}
{{- if eq (toJson .Values.enabled) "false" }}
  {{- fail (printf "enabled=false has an effect only in a parent chart: give its dependency the condition %s.enabled" .Chart.Name) }}
{{- end }}
{{- include "moldau.guards" . }}
{{- $resources := list }}
{{- range $part := list "nodes" "operator" "services" "external" "certificates" "zoneAccess" "networkPolicies" "monitoring" "tools" "mirrors" "setup" "platformPods" "platformAccess" "warnings" }}
  {{- range $document := include (print "moldau." $part) $ | splitList "\n---\n" }}
    {{- with fromYaml $document }}
      {{- if .Error }}{{ fail (printf "moldau.%s is not valid YAML: %s" $part .Error) }}{{ end }}
      {{- $_ := set .metadata "labels" (merge (.metadata.labels | default dict) (include "moldau.labels" $ | fromYaml)) }}
      {{- if not (hasPrefix "Cluster" .kind) }}{{ $_ := set .metadata "namespace" $.Release.Namespace }}{{ end }}
      {{- include "moldau.complete" (list $ .) }}
      {{- $resources = append $resources . }}
    {{- end }}
  {{- end }}
{{- end }}

{{- range $index, $patch := .Values.patches }}
  {{- $names := list }}
  {{- $isUsed := false }}
  {{- range $resources }}
    {{- if eq .kind $patch.kind }}
      {{- $names = append $names .metadata.name }}
      {{- if eq .metadata.name ($patch.name | default .metadata.name) }}
        {{- /* A copy, or a later patch of one resource would change all that share the values of this one. */}}
        {{- include "moldau.merge" (dict "target" . "patch" (toJson $patch.merge | fromJson)) }}
        {{- $isUsed = true }}
      {{- end }}
    {{- end }}
  {{- end }}
  {{- if not $isUsed }}
    {{- fail (printf "patches[%d] matches no resource. Those of kind %s are: %v" $index $patch.kind $names) }}
  {{- end }}
{{- end }}

{{- include "moldau.bindToRevision" $resources }}
{{- include "moldau.declareToOperator" (list . $resources) }}

{{- range concat $resources .Values.extraResources }}
---
{{ toYaml . }}
{{- end }}
