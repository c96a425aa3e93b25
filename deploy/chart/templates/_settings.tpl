{{- /*
The settings that all nodes of a role share, as a properties file. Takes the root and the role. They do not depend on the
number of brokers, so a new broker restarts no other node.
*/ -}}
{{- define "moldau.properties" }}
  {{- $root := first . }}
  {{- $role := last . }}
  {{- $values := $root.Values }}
  {{- $any := ternary "[::]" "0.0.0.0" $values.ipv6 }}
  {{- $hasTls := include "moldau.hasTls" $root }}

  {{- $settings := dict
    "process.roles" $role
    "controller.quorum.voters" (include "moldau.voters" $root)
    "listeners" (printf "CONTROLLER://%s:19090" $any)
    "admin.listener" (printf "%s%s:19644" (ternary "" "https://" (empty $hasTls)) $any)
    "metadata.log.dir" "/var/lib/moldau"
    "controlled.shutdown.timeout.ms" "30000"
  }}
  {{- if eq $role "broker" }}
    {{- $listeners := printf "GRPC://%s:19100,KAFKA://%s:9092" $any $any }}
    {{- if include "moldau.hasExternal" $root }}{{ $listeners = printf "%s,EXTERNAL://%s:9094" $listeners $any }}{{ end }}
    {{- $_ := merge (set $settings "listeners" $listeners) (dict "log.dirs" "/var/lib/moldau/log") }}
    {{- $_ := merge $settings (include "moldau.oidcSettings" $root | fromYaml) (include "moldau.storageSettings" $root | fromYaml) }}
    {{- $shards := include "moldau.shards" $root }}
    {{- if ne $shards "1" }}{{ $_ := set $settings "broker.shards" $shards }}{{ end }}
    {{- with include "moldau.brokersRegistry" $root }}
      {{- $_ := set $settings "confluent.schema.registry.url" . }}
      {{- if $hasTls }}{{ $_ := set $settings "confluent.ssl.truststore.location" "/etc/moldau/tls/ca.crt" }}{{ end }}
    {{- end }}
  {{- end }}

  {{- if $hasTls }}
    {{- $_ := merge $settings (dict
      "listener.security.protocol.map" "CONTROLLER:SSL,GRPC:SASL_SSL,KAFKA:SASL_SSL,EXTERNAL:SASL_SSL"
      "ssl.keystore.location" "/etc/moldau/tls/tls.crt"
      "ssl.key.location" "/etc/moldau/tls/tls.key"
      "ssl.truststore.location" "/etc/moldau/tls/ca.crt"
      "ssl.client.auth" "required"
      "listener.name.grpc.ssl.client.auth" "requested"
      "ssl.principal.mapping.rules" "RULE:^CN=([^,]+)$/$1/,DEFAULT"
      "node.principals" "User:CN=node,OU=moldau-nodes"
      "admin.principals" "User:admin;User:metrics"
      "authorizer.class.name" "org.apache.kafka.metadata.authorizer.StandardAuthorizer"
      "super.users" "User:admin"
    ) }}
    {{- if and (eq $role "broker") $values.external.tlsSecret }}
      {{- $_ := set $settings "listener.name.external.ssl.keystore.location" "/etc/moldau/external-tls/tls.crt" }}
      {{- $_ := set $settings "listener.name.external.ssl.key.location" "/etc/moldau/external-tls/tls.key" }}
    {{- end }}
  {{- else }}
    {{- $_ := merge $settings (dict "insecure.listeners" "true" "listener.security.protocol.map" "EXTERNAL:PLAINTEXT") }}
  {{- end }}

  {{- range list $values.settings (get $values (print $role "s")).settings }}
    {{- range $setting, $value := include "moldau.texts" . | fromJson }}{{ $_ := set $settings $setting $value }}{{ end }}
  {{- end }}
  {{- range $setting, $value := $settings }}
    {{- printf "%s=%s\n" $setting ($value | replace "\\" "\\\\" | replace "\n" "\\n" | replace "\r" "\\r") }}
  {{- end }}
{{- end }}

{{- /* Turns the values of a map into strings, as JSON. toString would write 86400000 as 8.64e+07. */ -}}
{{- define "moldau.texts" }}
  {{- $texts := dict }}
  {{- range $name, $value := . }}{{ $_ := set $texts $name (ternary $value (toJson $value) (kindIs "string" $value)) }}{{ end }}
  {{- toJson $texts }}
{{- end }}

{{- /* advertised.listeners, with the placeholders of configure-node.mts. Takes the root and the role. */ -}}
{{- define "moldau.advertisedListeners" }}
  {{- $root := first . }}
  {{- $host := printf "{pod}.%s-%s.%s" (include "moldau.name" $root) (last .) (include "moldau.domain" $root) }}
  {{- $site := include "moldau.site" $root | fromJson }}
  {{- $outside := $site.host | default "{hostIp}" }}
  {{- $port := include "moldau.grpcPort" (list $site (last .) 0) }}
  {{- $grpc := printf (ternary "%s:%s" "%s:{%s+ordinal}" (empty $site.nodePorts)) $outside $port }}
  {{- $kafka := printf "%s:%v" $outside (ternary (int $root.Values.external.port) "{nodePort}" (empty $site.nodePorts)) }}
  {{- if eq (last .) "controller" }}
    {{- print "CONTROLLER://" (ternary (print $host ":19090") $grpc (empty $site.name)) }}
  {{- else }}
    {{- print "GRPC://" (ternary (print $host ":19100") $grpc (empty (include "moldau.advertisesGrpc" $root))) }}
    {{- /* A client within one site also needs the brokers of the others. */}}
    {{- print ",KAFKA://" (ternary (print $host ":9092") $kafka (empty $site.name)) }}
    {{- if include "moldau.hasExternal" $root }},EXTERNAL://{{ $kafka }}{{ end }}
  {{- end }}
{{- end }}
