{{- /*
The services that are enabled, as JSON by their names: the values of each with their defaults, and what is its own. The
defaults are here, because `helm upgrade --reuse-values` does not read those of a new values.yaml.
*/ -}}
{{- define "moldau.platform" }}
  {{- $all := dict }}
  {{- range $service, $facts := include "moldau.serviceFacts" . | fromYaml }}
    {{- $given := get $.Values $service | default dict }}
    {{- if $given.enabled }}
      {{- $name := printf "%s-%s" (include "moldau.name" $) $service }}
      {{- $host := printf "%s.%s" $name (include "moldau.domain" $) }}
      {{- $inNamespace := printf "%s.%s" $name $.Release.Namespace }}
      {{- $scheme := ternary "http" "https" (eq $.Values.tls.source "none") }}
      {{- $own := merge $facts (dict
        "name" $name "host" $host "scheme" $scheme "url" (printf "%s://%s:%v" $scheme $host $facts.port)
        "hosts" (list $host (print $inNamespace ".svc") $inNamespace $name)
        "resources" (dict "requests" (dict "cpu" "100m" "memory" $facts.memory) "limits" (dict "memory" $facts.memory))
        "ingress" dict "route" dict "acls" list "args" list "env" list "clients" list
      ) }}
      {{- range $field, $value := $given }}{{ $_ := set $own $field $value }}{{ end }}
      {{- if include "moldau.awaitsRestore" $ }}{{ $_ := set $own "replicas" 0 }}{{ end }}
      {{- $_ := set $all $service $own }}
    {{- end }}
  {{- end }}
  {{- toJson $all }}
{{- end }}

{{- define "moldau.serviceFacts" }}
# Sessions with a password are in its memory, so a second pod needs sticky routing.
console: { command: [console], port: 8080, replicas: 1, memory: 512Mi, readyPath: /health }
# It listens only when it has read its topic. While /health fails, it still serves the ids that it knows.
registry: { command: [registry], port: 8081, replicas: 2, memory: 1Gi, readyPath: /livez }
gateway: { command: [gateway], port: 8082, replicas: 2, memory: 1Gi, readyPath: /health }
connect: { command: [connect, worker], port: 8083, replicas: 2, memory: 2Gi, readyPath: /health }
{{- end }}

{{- /* The arguments of a service, as a list in YAML. Takes the root and the service. */ -}}
{{- define "moldau.serviceArgs" }}
  {{- $root := first . }}
  {{- $service := last . }}
  {{- $all := include "moldau.platform" $root | fromJson }}
  {{- $own := get $all $service }}
  {{- $hasTls := include "moldau.hasTls" $root }}
  {{- $args := concat (list "--command-config=/etc/moldau/pod/client.properties") $own.command }}
  {{- $args = append $args (printf "--listen=%s:%v" (ternary "[::]" "0.0.0.0" $root.Values.ipv6) $own.port) }}
  {{- $args = concat $args (ternary (list "--insecure") (list "--cert=/etc/moldau/tls/tls.crt" "--key=/etc/moldau/tls/tls.key") (empty $hasTls)) }}
  {{- if and $all.registry (has $service (list "console" "gateway")) }}
    {{- $args = append $args (print "--registry=" $all.registry.url) }}
    {{- if $hasTls }}{{ $args = append $args "--registry-ca=/etc/moldau/tls/ca.crt" }}{{ end }}
  {{- end }}
  {{- with $own.oidc }}{{ $args = concat $args (include "moldau.oidcArgs" . | fromJsonArray) }}{{ end }}
  {{- if eq $service "connect" }}
    {{- if $hasTls }}{{ $args = concat $args (list "--users=/etc/moldau/pod/users.properties" "--metrics-user=moldau-metrics") }}{{ end }}
    {{- if and $hasTls $all.registry }}{{ $args = concat $args (list "--secret-env=REGISTRY_LOGIN" "--secret-env=REGISTRY_CA") }}{{ end }}
    {{- if $own.secrets }}{{ $args = append $args "--secret-dir=/etc/moldau/secrets" }}{{ end }}
    {{- range $own.plugins }}{{ $args = append $args (print "--plugin=/opt/moldau/volumes/" .) }}{{ end }}
  {{- else if not $hasTls }}
    {{- /* Without logins, a web page could use a forwarded port under a name of its own. */}}
    {{- range concat $own.hosts (list $own.ingress.host $own.route.host) | compact }}{{ $args = append $args (print "--allow-host=" .) }}{{ end }}
  {{- end }}
  {{- concat $args $own.args | toYaml }}
{{- end }}

{{- /* The variables with which `moldau` finds a service, as items in YAML. Takes .root, .service and .login. */ -}}
{{- define "moldau.serviceAccess" }}
{{- $prefix := print "MOLDAU_" (upper .service) }}
{{- with get (include "moldau.platform" .root | fromJson) .service }}
- { name: {{ $prefix }}_URL, value: {{ quote .url }} }
{{- if include "moldau.hasTls" $.root }}
- { name: {{ $prefix }}_CA, value: /etc/moldau/tls/ca.crt }
- { name: {{ $prefix }}_USER, value: moldau-{{ $.login }} }
- { name: {{ $prefix }}_PASSWORD, valueFrom: {{ include "moldau.password" (list $.root $.login) }} }
{{- end }}
{{- end }}
{{- end }}

{{- /* The URL of the registry for the brokers' validation, unless the values name another. */ -}}
{{- define "moldau.brokersRegistry" }}
  {{- $given := keys .Values.settings .Values.brokers.settings }}
  {{- range .Values.brokers.env }}{{ $given = append $given .name }}{{ end }}
  {{- if not (or (has "confluent.schema.registry.url" $given) (has "MOLDAU_CONFLUENT_SCHEMA_REGISTRY_URL" $given)) }}
    {{- include "moldau.platform" . | fromJson | dig "registry" "url" "" }}
  {{- end }}
{{- end }}
