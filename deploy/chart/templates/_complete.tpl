{{- /* What holds for every service and every pod, whichever file defines it. Takes the root and a resource, which it changes. */ -}}
{{- define "moldau.complete" }}
  {{- $values := (first .).Values }}
  {{- $resource := last . }}
  {{- if eq $resource.kind "Service" }}
    {{- /* A mesh takes a port named grpc for HTTP/2 without TLS. Even there it must not spread or repeat the calls of a connection. */}}
    {{- range $resource.spec.ports }}{{ $_ := merge . (dict "appProtocol" "tcp") }}{{ end }}
  {{- end }}
  {{- with $pod := ternary $resource (dig "spec" "template" dict $resource) (eq $resource.kind "Pod") }}
    {{- range $field, $added := dict "labels" $values.podLabels "annotations" $values.podAnnotations }}
      {{- range $name, $value := $added }}
        {{- $own := get $pod.metadata $field | default dict }}
        {{- if hasKey $own $name }}{{ fail (printf "the chart sets %s itself: remove it from pod%s" $name (title $field)) }}{{ end }}
        {{- $_ := set $pod.metadata $field (set $own $name $value) }}
      {{- end }}
    {{- end }}
    {{- range concat (.spec.initContainers | default list) .spec.containers }}
      {{- if .env }}{{ include "moldau.uniqueEnv" . }}{{ end }}
    {{- end }}
  {{- end }}
{{- end }}

{{- /*
Leaves one variable of each name in a container, because a server-side apply rejects two. The last one wins, as it does in
the kubelet. An earlier one that $(NAME) refers to stays under another name.
*/ -}}
{{- define "moldau.uniqueEnv" }}
  {{- $kept := list }}
  {{- range $index, $new := .env }}
    {{- range $place, $old := $kept }}
      {{- if eq $old.name $new.name }}
        {{- $reference := printf "$(%s)" $old.name }}
        {{- /* Another flag must not cost a node the limit of its heap. */}}
        {{- if and (eq $new.name "NODE_OPTIONS") $old.value $new.value (not (regexMatch "max.old.space.size|\\$\\(NODE_OPTIONS\\)" $new.value)) }}
          {{- $_ := set $new "value" (print $old.value " " $new.value) }}
        {{- end }}
        {{- range slice (append $kept $new) (add1 $place) }}
          {{- if contains $reference (.value | default "") }}
            {{- $_ := set $old "name" (printf "REPLACED_%d_%s" $index $new.name) }}
            {{- $_ := set . "value" (replace $reference (printf "$(%s)" $old.name) .value) }}
          {{- end }}
        {{- end }}
        {{- if eq $old.name $new.name }}{{ $kept = without $kept $old }}{{ end }}
      {{- end }}
    {{- end }}
    {{- $kept = append $kept $new }}
  {{- end }}
  {{- $_ := set . "env" $kept }}
{{- end }}
