{{- /* Rejects values that contradict each other. values.schema.json checks each value by itself. */ -}}
{{- define "moldau.guards" }}
  {{- $name := include "moldau.name" . }}
  {{- /* Kubernetes adds 11 characters to NAME-controller for a label, which may have 63. */}}
  {{- if not (regexMatch "^[a-z]([a-z0-9-]{0,39}[a-z0-9])?$" $name) }}
    {{- fail (printf "%s cannot be the name of a service: set fullnameOverride to at most 41 letters, digits and -, with a letter first" $name) }}
  {{- end }}
  {{- include "moldau.guardSites" . }}
  {{- include "moldau.guardQuorum" . }}
  {{- include "moldau.guardZones" . }}
  {{- include "moldau.guardExternal" . }}
  {{- include "moldau.guardShards" . }}
  {{- include "moldau.guardGrpc" . }}
  {{- include "moldau.guardFewerShards" . }}
  {{- include "moldau.guardProvisioning" . }}
  {{- include "moldau.guardMirrors" . }}
  {{- include "moldau.guardPlatform" . }}
  {{- include "moldau.guardLogins" . }}
  {{- include "moldau.guardOidc" . }}
  {{- include "moldau.guardStorage" . }}
  {{- range $role := list "controller" "broker" }}
    {{- include "moldau.guardSettings" (list $ $role) }}
  {{- end }}
{{- end }}

{{- define "moldau.guardQuorum" }}
  {{- $replicas := include "moldau.total" (list . "controllers") | int }}
  {{- $spare := include "moldau.spareControllers" . | int }}
  {{- if gt (int .Values.controllers.maxUnavailable) $spare }}
    {{- fail (printf "controllers.maxUnavailable would let evictions take the quorum: %d controllers can spare %d" $replicas $spare) }}
  {{- end }}
  {{- if and .Values.zones.minimum (eq $spare 0) }}
    {{- fail "zones.minimum is set, but the only controller would be lost with its zone: set controllers.replicas to 3" }}
  {{- end }}
{{- end }}

{{- define "moldau.guardZones" }}
  {{- $zones := .Values.zones }}
  {{- if lt (int .Values.brokers.replicas) (int $zones.minimum) }}
    {{- fail "brokers.replicas is below zones.minimum, so a zone would have no broker" }}
  {{- end }}
  {{- if eq $zones.from "pod" }}
    {{- if ne $zones.label "topology.kubernetes.io/zone" }}
      {{- fail (printf "Kubernetes does not copy the label %s to pods: set zones.from=node" $zones.label) }}
    {{- end }}
    {{- if and $zones.minimum (not (include "moldau.hasPodZones" .)) }}
      {{- fail (printf "Kubernetes %s does not copy the zone to pods: set zones.from=node" .Capabilities.KubeVersion.Version) }}
    {{- end }}
  {{- else if include "moldau.isEgressClosed" . }}
    {{- fail "with zones.from=node brokers must reach the API server: allow it in networkPolicy.extraEgress" }}
  {{- end }}
{{- end }}

{{- define "moldau.isEgressClosed" }}
  {{- with .Values.networkPolicy }}{{ if and .enabled .restrictEgress (not .extraEgress) }}true{{ end }}{{ end }}
{{- end }}

{{- define "moldau.hasPodZones" }}{{ if semverCompare ">=1.35.0-0" .Capabilities.KubeVersion.Version }}true{{ end }}{{ end }}

{{- define "moldau.guardExternal" }}
  {{- $external := .Values.external }}
  {{- $host := (include "moldau.site" . | fromJson).host }}
  {{- $hasTls := include "moldau.hasTls" . }}
  {{- if and $external.tlsSecret (not (and $hasTls (include "moldau.hasExternal" .))) }}
    {{- fail "external.tlsSecret needs TLS and external access: set tls.source and external.type" }}
  {{- end }}
  {{- if and (include "moldau.hasExternal" .) (not $hasTls) (not $external.allowOpen) }}
    {{- fail "external access with tls.source=none lets everybody outside read, write and delete everything: use TLS, or set external.allowOpen" }}
  {{- end }}
  {{- if eq $external.type "NodePort" }}
    {{- if and $hasTls (not $host) }}
      {{- fail "the certificate cannot name the addresses of the machines: set external.host" }}
    {{- end }}
    {{- if and (int .Values.brokers.replicas) (or (lt (int $external.port) 30000) (gt (add (int $external.port) (int .Values.brokers.replicas)) 32767)) }}
      {{- fail "node ports are 30000 to 32767: set external.port so that it and one more port for each broker are among them" }}
    {{- end }}
  {{- else if and (include "moldau.hasExternal" .) (not (contains "{id}" $host)) }}
    {{- fail "each broker needs a name of its own: set external.host, such as kafka-{id}.example.com" }}
  {{- end }}
  {{- if and (eq $external.type "TLSRoute") (not (and $hasTls $external.parentRefs)) }}
    {{- fail "a TLSRoute needs TLS and a gateway: set tls.source and external.parentRefs" }}
  {{- end }}
{{- end }}

{{- define "moldau.guardProvisioning" }}
  {{- $provisioning := .Values.provisioning }}
  {{- if and $provisioning.teams (not (include "moldau.hasTls" .)) }}
    {{- fail "provisioning.teams would have no effect, because tls.source=none has no logins and no ACLs" }}
  {{- end }}
  {{- if and $provisioning.users (not (include "moldau.hasTls" .)) }}
    {{- fail "provisioning.users would have no effect, because tls.source=none has no logins and no ACLs" }}
  {{- end }}
  {{- range $provisioning.topics }}
    {{- if gt (int .replicationFactor) (include "moldau.total" (list $ "brokers") | int) }}
      {{- fail (printf "the topic %s has more replicas than there are brokers: lower its replicationFactor" .name) }}
    {{- end }}
  {{- end }}
{{- end }}

{{- define "moldau.guardPlatform" }}
  {{- $all := include "moldau.platform" . | fromJson }}
  {{- $hasTls := include "moldau.hasTls" . }}
  {{- range $field, $service := dict "schemas" "registry" "connectors" "connect" }}
    {{- if and (get $.Values.provisioning $field) (not (hasKey $all $service)) }}
      {{- fail (printf "provisioning.%s needs %s.enabled" $field $service) }}
    {{- end }}
  {{- end }}
  {{- $factor := pluck "default.replication.factor" .Values.provisioning.config .Values.controllers.settings .Values.settings | first | default 3 }}
  {{- if and (or (omit $all "console") (include "moldau.oidc" . | fromJson)) (include "moldau.provisions" .) (gt (int $factor) (include "moldau.total" (list . "brokers") | int)) }}
    {{- fail "the topics of the services would have more replicas than there are brokers: set default.replication.factor in provisioning.config" }}
  {{- end }}
  {{- range $service, $own := $all }}
    {{- if and (or .ingress .route) (not $hasTls) (not $.Values.external.allowOpen) }}
      {{- fail (printf "with tls.source=none, %s would let everybody outside do everything: use TLS, or set external.allowOpen" $service) }}
    {{- end }}
    {{- $isAdmitted := or .clients (and $.Values.networkPolicy.clients (has $service (list "registry" "gateway"))) }}
    {{- if and (or .ingress .route) $.Values.networkPolicy.enabled (not $isAdmitted) }}
      {{- fail (printf "the network policy would keep the proxy out: name its pods in %s.clients" $service) }}
    {{- end }}
    {{- if and (or .acls .users) (not $hasTls) }}
      {{- fail (printf "acls and users of %s would have no effect, because tls.source=none has no logins and no ACLs" $service) }}
    {{- end }}
    {{- $volumes := list }}
    {{- range .volumes }}{{ $volumes = append $volumes .name }}{{ end }}
    {{- range .plugins }}
      {{- if not (has (splitList "/" . | first) $volumes) }}{{ fail (printf "the plugin %s must begin with the name of one of connect.volumes" .) }}{{ end }}
    {{- end }}
  {{- end }}
{{- end }}

{{- define "moldau.guardLogins" }}
  {{- $all := include "moldau.platform" . | fromJson }}
  {{- if and $all (include "moldau.hasTls" .) }}
    {{- if and (include "moldau.isEgressClosed" .) (not .Values.loginSecret) }}
      {{- fail "the job that makes the services' passwords must reach the API server: allow it in networkPolicy.extraEgress, or set loginSecret" }}
    {{- end }}
    {{- $logins := include "moldau.logins" . | fromYaml }}
    {{- range concat .Values.provisioning.users (dig "connect" "users" list $all) }}
      {{- if and (hasPrefix "moldau-" .name) (hasKey $logins (trimPrefix "moldau-" .name)) }}
        {{- fail (printf "the chart makes the user %s: choose another name, or add rights with the acls of its service" .name) }}
      {{- end }}
    {{- end }}
  {{- end }}
{{- end }}

{{- define "moldau.guardMirrors" }}
  {{- $names := list }}
  {{- range .Values.mirrors }}
    {{- if has .name $names }}{{ fail (printf "mirrors has %s twice" .name) }}{{ end }}
    {{- $names = append $names .name }}
  {{- end }}
  {{- if and $names (include "moldau.isEgressClosed" .) }}
    {{- fail "a mirror must reach its source: allow it in networkPolicy.extraEgress" }}
  {{- end }}
{{- end }}

{{- /* Services, probes, volumes and the grace period rely on these settings. Takes the root and the role. */ -}}
{{- define "moldau.guardSettings" }}
  {{- $values := (first .).Values }}
  {{- $fixed := list
    "process.roles" "node.id" "controller.quorum.voters" "listeners" "advertised.listeners" "admin.listener"
    "metadata.log.dir" "broker.rack" "broker.host" "controlled.shutdown.timeout.ms"
    "broker.unit" "broker.shard.id.step" "broker.shard.port.step"
  }}
  {{- range keys $values.settings (get $values (print (last .) "s")).settings }}
    {{- if eq . "broker.shards" }}{{ fail "the chart must know the ports of the shards: replace the setting broker.shards with the value brokers.shards" }}{{ end }}
    {{- if has . $fixed }}{{ fail (printf "the chart sets %s: remove it from the settings" .) }}{{ end }}
  {{- end }}
{{- end }}

{{- /* Compares with the StatefulSet that runs. `helm template` sees none. The hook guards the numbers of pods. */ -}}
{{- define "moldau.guardFewerShards" }}
  {{- with lookup "apps/v1" "StatefulSet" .Release.Namespace (print (include "moldau.name" .) "-broker") }}
    {{- $shards := include "moldau.shards" $ | int }}
    {{- range (first .spec.template.spec.containers).ports }}
      {{- if and (eq (toString .name) (printf "grpc-%d" $shards)) (ne $shards (int $.Values.brokers.confirmFewerShards)) }}
        {{- fail (printf "this would empty and remove the shards from %d on in every pod. If you want that, set brokers.confirmFewerShards=%d" $shards $shards) }}
      {{- end }}
    {{- end }}
  {{- end }}
{{- end }}
