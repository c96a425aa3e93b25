{{- /* The values of provisioning with what the services add, as JSON. It is empty if there is nothing to apply. */ -}}
{{- define "moldau.provisioning" }}
  {{- $declared := dict }}
  {{- range $field, $value := omit .Values.provisioning "moveRate" }}{{ if $value }}{{ $_ := set $declared $field (deepCopy $value) }}{{ end }}{{ end }}
  {{- /* The setup job declares them too, but may come later, and connectors need their rights. */}}
  {{- with include "moldau.serviceUsers" . | fromJsonArray }}{{ $_ := set $declared "users" (concat $.Values.provisioning.users .) }}{{ end }}
  {{- with $registry := (include "moldau.platform" . | fromJson).registry }}
    {{- $access := dict "schema.registry.url" .url }}
    {{- if include "moldau.hasTls" $ }}
      {{- $_ := merge $access (dict "basic.auth.user.info" "${env:REGISTRY_LOGIN}" "schema.registry.ssl.truststore.certificates" "${env:REGISTRY_CA}") }}
    {{- end }}
    {{- range $declared.connectors }}
      {{- $config := .config }}
      {{- range $converter := list "key.converter" "value.converter" }}
        {{- if and (get $config . | toString | regexMatch "(^|\\.)(Avro|Protobuf|JsonSchema)(Converter)?$") (not (hasKey $config (print . ".schema.registry.url"))) }}
          {{- range $setting, $value := $access }}{{ $_ := merge $config (dict (print $converter "." $setting) $value) }}{{ end }}
        {{- end }}
      {{- end }}
    {{- end }}
  {{- end }}
  {{- toJson $declared }}
{{- end }}

{{- /* The file of `moldau cluster apply`. Takes values in the form of provisioning. */ -}}
{{- define "moldau.declaration" }}
  {{- $file := merge (toJson . | fromJson) (dict "name" "helm") }}
  {{- range list (list $file) $file.topics $file.quotas $file.groups $file.connectors }}
    {{- range . }}{{ $_ := set . "config" (include "moldau.texts" .config | fromJson) }}{{ end }}
  {{- end }}
  {{- range $index, $user := $file.users }}
    {{- if .passwordSecret }}{{ $_ := set (unset . "passwordSecret") "passwordEnv" (print "PASSWORD_" $index) }}{{ end }}
  {{- end }}
  {{- toPrettyJson $file }}
{{- end }}

{{- /* The spec of a pod that applies that file. Takes .root, the values as .declared, and further .env and .args. */ -}}
{{- define "moldau.applyPod" }}
{{- $env := .env }}
{{- range $index, $user := .declared.users }}
  {{- with .passwordSecret }}
    {{- $env = append $env (dict "name" (print "PASSWORD_" $index) "valueFrom" (dict "secretKeyRef" .)) }}
  {{- end }}
{{- end }}
{{- $args := list
  "--command-config" "/etc/moldau/chart/client.properties" "--timeout" "240s" "--yes"
  "cluster" "apply" "/etc/moldau/chart/cluster.json" "--brokers" (include "moldau.brokerCount" .root)
}}
{{- include "moldau.toolPod" (dict "root" .root "args" (concat $args .args) "env" $env) }}
restartPolicy: Never
{{- end }}
