{{- /*
Files that belong to the revision of a pod. They are annotations of its template, which the volume "chart" shows. A
ConfigMap cannot do that: helm changes or deletes it while pods of the last revision are still held back.
*/ -}}

{{- /* Takes a pod .template and its .files. */ -}}
{{- define "moldau.embedFiles" }}
  {{- $annotations := .template.metadata.annotations | default dict }}
  {{- $items := list }}
  {{- range $file, $text := .files }}
    {{- $_ := set $annotations (print "files.moldau/" $file) $text }}
    {{- $items = append $items (dict "path" $file "fieldRef" (dict "fieldPath" (printf "metadata.annotations['files.moldau/%s']" $file))) }}
  {{- end }}
  {{- $_ := set .template.metadata "annotations" $annotations }}
  {{- range .template.spec.volumes }}
    {{- if eq .name "chart" }}
      {{- $_ := set . "downwardAPI" (set (pick .configMap "defaultMode") "items" $items) }}
      {{- $_ := unset . "configMap" }}
    {{- end }}
  {{- end }}
{{- end }}

{{- /* Gives each StatefulSet and Deployment a copy of its ConfigMap. Takes all resources, after the patches. */ -}}
{{- define "moldau.bindToRevision" }}
  {{- $maps := dict }}
  {{- range . }}{{ if eq .kind "ConfigMap" }}{{ $_ := set $maps .metadata.name . }}{{ end }}{{ end }}
  {{- range $workload := . }}
    {{- if has .kind (list "StatefulSet" "Deployment") }}
      {{- range .spec.template.spec.volumes }}
        {{- with and (eq .name "chart") (get $maps (dig "configMap" "name" "" .)) }}
          {{- /* Only jobs and the test read the omitted files, whose changes must restart nothing. */}}
          {{- include "moldau.embedFiles" (dict "template" $workload.spec.template "files" (omit .data "cluster.json" "test.sh")) }}
        {{- end }}
      {{- end }}
    {{- end }}
  {{- end }}
{{- end }}
