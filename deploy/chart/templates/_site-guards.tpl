{{- /* What one release can check about the sites. The controllers and the operator compare its list with the cluster. */ -}}
{{- define "moldau.guardSites" }}
  {{- if or .Values.site .Values.sites }}
    {{- if not (include "moldau.site" . | fromJson).name }}{{ fail "site must be the name of an entry of sites" }}{{ end }}
    {{- include "moldau.guardSiteList" . }}
    {{- include "moldau.guardOwnEntry" . }}
    {{- include "moldau.guardSharing" . }}
    {{- include "moldau.guardTwoSites" . }}
  {{- else if not (has (int .Values.controllers.replicas) (list 1 3 5 7)) }}
    {{- fail "controllers.replicas must be 1, 3, 5 or 7" }}
  {{- else if not (int .Values.brokers.replicas) }}
    {{- fail "brokers.replicas must be at least 1, unless other sites have brokers" }}
  {{- end }}
{{- end }}

{{- define "moldau.guardSiteList" }}
  {{- $owners := dict }}
  {{- range $index, $site := .Values.sites }}
    {{- $end := add .firstId (max .controllers .brokers 1) }}
    {{- if gt $end 1000 }}{{ fail (printf "the ids of the site %s would pass 999: lower its firstId" .name) }}{{ end }}
    {{- range $otherIndex, $other := $.Values.sites }}
      {{- if ne $index $otherIndex }}
        {{- if eq .name $site.name }}{{ fail (printf "sites has %s twice" .name) }}{{ end }}
        {{- if and (ge (int .firstId) (int $site.firstId)) (lt (int .firstId) $end) }}
          {{- fail (printf "the ids of the sites %s and %s overlap: keep their firstId further apart than they have pods" $site.name .name) }}
        {{- end }}
      {{- end }}
    {{- end }}
    {{- if not (or .nodePorts (contains "{id}" .host)) }}
      {{- fail (printf "each node of the site %s needs a name of its own: put {id} into its host, or set its nodePorts" .name) }}
    {{- end }}
    {{- $address := printf "%s:%d" .host (int .grpcPort) }}
    {{- with get $owners $address }}{{ fail (printf "the sites %s and %s both have the address %s: give each its own host" . $site.name $address) }}{{ end }}
    {{- $_ := set $owners $address .name }}
  {{- end }}
  {{- $controllers := include "moldau.total" (list . "controllers") | int }}
  {{- if or (lt $controllers 3) (gt $controllers 7) }}{{ fail (printf "the sites need 3 to 7 controllers in all, and have %d" $controllers) }}{{ end }}
  {{- if eq (include "moldau.brokerCount" .) "0" }}{{ fail "no entry of sites has brokers" }}{{ end }}
{{- end }}

{{- /* The other releases know only the entry, so the values of this one must agree with it. */ -}}
{{- define "moldau.guardOwnEntry" }}
  {{- $site := include "moldau.site" . | fromJson }}
  {{- $external := .Values.external }}
  {{- if not (include "moldau.hasExternal" .) }}{{ fail "the sites reach each other through external services: set external.type" }}{{ end }}
  {{- range $value, $pair := dict
    "controllers.replicas" (list .Values.controllers.replicas $site.controllers)
    "brokers.replicas" (list .Values.brokers.replicas $site.brokers)
    "brokers.shards" (list (include "moldau.shards" .) ($site.shards | default 1))
    "external.host" (list ($external.host | default $site.host) $site.host)
    "external.grpc.port" (list (($external.grpc).port | default $site.grpcPort) $site.grpcPort)
  }}
    {{- if ne (toString (first $pair)) (toString (last $pair)) }}
      {{- fail (printf "%s is %v, but the entry %s of sites says %v: make them equal" $value (first $pair) $site.name (last $pair)) }}
    {{- end }}
  {{- end }}
  {{- if eq (empty $site.nodePorts) (eq $external.type "NodePort") }}
    {{- fail (printf "the entry %s of sites must have nodePorts exactly if external.type is NodePort" $site.name) }}
  {{- end }}
  {{- if not (include "moldau.advertisesGrpc" .) }}{{ fail "other sites cannot reach inner addresses: remove external.grpc.advertise" }}{{ end }}
  {{- if or .Values.zones.minimum (ne .Values.zones.from "pod") }}
    {{- fail "the zone of a broker is the name of its site: remove zones.from and zones.minimum" }}
  {{- end }}
{{- end }}

{{- /* What a release would otherwise make for itself alone. */ -}}
{{- define "moldau.guardSharing" }}
  {{- $tls := .Values.tls }}
  {{- if and (eq $tls.source "cert-manager") (not (or $tls.certManager.issuerRef $tls.trustBundle)) }}
    {{- fail "each site would trust only an authority of its own: set tls.certManager.issuerRef to an issuer with a shared authority, or list all authorities in tls.trustBundle" }}
  {{- end }}
  {{- if and (include "moldau.serviceUsers" . | fromJsonArray) (not .Values.loginSecret) }}
    {{- fail "each site would give the users of the services other passwords: set loginSecret to a secret that is the same in all sites" }}
  {{- end }}
  {{- if and (not (include "moldau.provisions" .)) (omit .Values.provisioning "moveRate" | values | compact) }}
    {{- fail (printf "only the first entry of sites provisions the cluster: move provisioning to the values of %s" (first .Values.sites).name) }}
  {{- end }}
{{- end }}

{{- define "moldau.sitesWithBrokers" }}
{{- $count := 0 }}
{{- range .Values.sites }}{{ if .brokers }}{{ $count = add1 $count }}{{ end }}{{ end }}
{{- $count }}
{{- end }}

{{- /* Not empty if this release provisions the sites, and has no value for min.insync.zones. */ -}}
{{- define "moldau.lacksMinZones" }}
{{- if and .Values.sites (include "moldau.provisions" .) (not (pluck "min.insync.zones" .Values.provisioning.config .Values.controllers.settings .Values.settings)) }}true{{ end }}
{{- end }}

{{- /* With two zones, each minimum gives something up, so no default is right. */ -}}
{{- define "moldau.guardTwoSites" }}
  {{- if and (include "moldau.lacksMinZones" .) (eq (include "moldau.sitesWithBrokers" .) "2") }}
    {{- fail "two sites have brokers, so choose min.insync.zones in provisioning.config. With 2, the loss of a site stops writes and loses no acknowledged record. With 1, writes go on and records may be lost" }}
  {{- end }}
{{- end }}

{{- define "moldau.siteWarnings" }}
{{- range .Values.sites }}
{{- if gt (int .controllers) (include "moldau.spareControllers" $ | int) }}
WARNING: Without the site {{ .name }}, the other controllers are no majority. Spread them over three sites.
{{- end }}
{{- end }}
{{- if and .Values.sites (lt (int .Values.stopWaitSeconds) 3600) }}
WARNING: If two sites evict a pod at the same moment, the second waits only {{ int .Values.stopWaitSeconds }} s for the first to return. Set stopWaitSeconds=3600.
{{- end }}
{{- if include "moldau.lacksMinZones" . }}
WARNING: An acknowledged record may be in one site only. Choose min.insync.zones in provisioning.config.
{{- end }}
{{- $withBrokers := include "moldau.sitesWithBrokers" . | int }}
{{- range list "offsets.topic" "transaction.state.log" "share.coordinator.state.topic" }}
{{- $setting := print . ".replication.factor" }}
{{- if and (eq $withBrokers 2) (int $.Values.brokers.replicas) (lt (pluck $setting $.Values.brokers.settings $.Values.settings | first | int) 4) }}
WARNING: Two sites have brokers, so each needs two replicas to go on alone. Set {{ $setting }}=4 in settings.
{{- end }}
{{- end }}
{{- if and (eq $withBrokers 2) (int .Values.controllers.replicas) (lt (pluck "default.replication.factor" .Values.controllers.settings .Values.settings | first | int) 4) }}
WARNING: Services may create their topics before the provisioning, with too few replicas to lose a site. Set default.replication.factor=4 in controllers.settings before the first start.
{{- end }}
{{- end }}
