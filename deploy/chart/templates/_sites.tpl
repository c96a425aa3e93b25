{{- /*
Several releases that form one cluster. Each has the same list `sites`, and its own name in `site`. A node has one gRPC
address, so all nodes and clients reach it through its external service.
*/ -}}

{{- /* This release as an entry of that list, in JSON. Without the list it is the only site, and has no name. */ -}}
{{- define "moldau.site" }}
  {{- $external := .Values.external }}
  {{- $own := dict
    "firstId" 0 "host" $external.host "grpcPort" (int ($external.grpc).port) "nodePorts" (eq $external.type "NodePort")
    "controllers" .Values.controllers.replicas "brokers" .Values.brokers.replicas "shards" (include "moldau.shards" . | int)
  }}
  {{- range .Values.sites }}{{ if eq .name (toString $.Values.site) }}{{ $own = . }}{{ end }}{{ end }}
  {{- toJson $own }}
{{- end }}

{{- /* All sites in JSON. They are sorted, so another order of the list restarts no pod. */ -}}
{{- define "moldau.sites" }}
  {{- $byName := dict }}
  {{- range .Values.sites }}{{ $_ := set $byName .name . }}{{ end }}
  {{- $sorted := list }}
  {{- range $byName }}{{ $sorted = append $sorted . }}{{ end }}
  {{- $sorted | default (list (include "moldau.site" . | fromJson)) | toJson }}
{{- end }}

{{- /* The pods of the whole cluster. Takes the root, and "controllers" or "brokers". */ -}}
{{- define "moldau.total" }}
  {{- $sum := 0 }}
  {{- range include "moldau.sites" (first .) | fromJsonArray }}{{ $sum = add $sum (get . (last $)) }}{{ end }}
  {{- $sum }}
{{- end }}

{{- /* The node id of pod 0. Takes a site and the role. */ -}}
{{- define "moldau.firstId" }}{{ add (first .).firstId (ternary 0 1000 (eq (last .) "broker")) }}{{ end }}

{{- /* The gRPC port of a pod from outside. Takes a site, the role and the number of the pod. */ -}}
{{- define "moldau.grpcPort" }}
  {{- $site := first . }}
  {{- if $site.nodePorts }}{{ add $site.grpcPort (ternary 1 -10 (eq (index . 1) "broker")) (last .) }}{{ else }}{{ int $site.grpcPort }}{{ end }}
{{- end }}

{{- /* The same with its host. */ -}}
{{- define "moldau.grpcAddress" }}
  {{- (first .).host | replace "{id}" (add (include "moldau.firstId" (initial .)) (last .) | toString) }}:{{ include "moldau.grpcPort" . }}
{{- end }}

{{- /* controller.quorum.voters */ -}}
{{- define "moldau.voters" }}
  {{- $name := include "moldau.name" . }}
  {{- $voters := list }}
  {{- range $site := include "moldau.sites" . | fromJsonArray }}
    {{- range until (int .controllers) }}
      {{- $address := printf "%s-controller-%d.%s-controller.%s:19090" $name . $name (include "moldau.domain" $) }}
      {{- if $site.name }}{{ $address = include "moldau.grpcAddress" (list $site "controller" .) }}{{ end }}
      {{- $voters = append $voters (printf "%d@%s" (add (include "moldau.firstId" (list $site "controller")) .) $address) }}
    {{- end }}
  {{- end }}
  {{- join "," $voters }}
{{- end }}

{{- /* Where the pods of the release connect first. */ -}}
{{- define "moldau.bootstrap" }}
  {{- $addresses := list }}
  {{- if int .Values.brokers.replicas }}{{ $addresses = list (print (include "moldau.bootstrapHost" .) ":19100") }}{{ end }}
  {{- range include "moldau.sites" . | fromJsonArray }}
    {{- if and .name .brokers (ne .name $.Values.site) }}
      {{- $addresses = append $addresses (printf "%s:%d" (replace "{id}" "bootstrap" .host) (int .grpcPort)) }}
    {{- end }}
  {{- end }}
  {{- join "," $addresses }}
{{- end }}

{{- /* One release provisions. Two would undo each other's changes while their values differ. */ -}}
{{- define "moldau.provisions" }}{{ if or (not .Values.sites) (eq (first .Values.sites).name .Values.site) }}true{{ end }}{{ end }}

{{- /* Lets a job wait for sites that are installed later. Its pod tries every five minutes for a month. Takes its spec. */ -}}
{{- define "moldau.awaitSites" }}
  {{- $_ := set .template.spec "restartPolicy" "OnFailure" }}
  {{- $_ := set . "backoffLimit" 10000 }}
{{- end }}

{{- /* The fields `site` and `outside` of what the operator reads, in JSON: see ../operator/view.mts. */ -}}
{{- define "moldau.declaredPlace" }}
  {{- $site := include "moldau.site" . | fromJson }}
  {{- $place := dict }}
  {{- if $site.grpcPort }}
    {{- $address := printf "%s %s:%d" .Values.external.type $site.host (int $site.grpcPort) }}
    {{- $_ := set $place "outside" (dict "address" $address "isAdvertised" (not (empty (include "moldau.advertisesGrpc" .)))) }}
  {{- end }}
  {{- if $site.name }}
    {{- $firstIds := dict }}
    {{- range .Values.sites }}{{ $_ := set $firstIds .name .firstId }}{{ end }}
    {{- $addresses := list }}
    {{- range until 7 }}{{ $addresses = append $addresses (include "moldau.grpcAddress" (list $site "controller" .)) }}{{ end }}
    {{- $_ := set $place "site" (dict
      "name" $site.name "firstId" $site.firstId "controllerAddresses" $addresses
      "firstIds" $firstIds "voters" (include "moldau.voters" . | splitList ",")
    ) }}
  {{- end }}
  {{- toJson $place }}
{{- end }}
