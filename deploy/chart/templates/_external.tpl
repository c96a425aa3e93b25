{{- /* A service for each way in, and routes if there is a gateway. */ -}}
{{- define "moldau.external" }}
{{- $external := .Values.external }}
{{- $host := (include "moldau.site" . | fromJson).host }}
{{- range include "moldau.externalServices" . | fromJsonArray }}
{{- $id := .id }}
{{- $name := printf "%s-external-%s" (include "moldau.name" $) $id }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ quote $name }}
  {{- with $external.annotations }}
  annotations: {{ toJson . | replace "{host}" $host | replace "{id}" $id }}
  {{- end }}
spec:
  type: {{ $external.type | replace "TLSRoute" "ClusterIP" }}
  {{- if eq $external.type "LoadBalancer" }}
  # Keeps the address of the client, which ACLs and the delay after wrong passwords use.
  externalTrafficPolicy: Local
  {{- with $external.sourceRanges }}
  loadBalancerSourceRanges: {{ toJson . }}
  {{- end }}
  {{- end }}
  # A broker leads partitions before it is in sync with all others, and until it has stopped.
  publishNotReadyAddresses: {{ ne $id "bootstrap" }}
  selector:
    {{- include "moldau.podLabels" (list $ .role) | nindent 4 }}
    {{- if ne $id "bootstrap" }}
    statefulset.kubernetes.io/pod-name: "{{ include "moldau.name" $ }}-{{ .role }}-{{ .ordinal }}"
    {{- end }}
  ports:
    {{- range .ports }}
    - name: {{ .name }}
      port: {{ .port }}
      targetPort: {{ .name }}
      {{- if eq $external.type "NodePort" }}
      nodePort: {{ .nodePort }}
      {{- end }}
    {{- end }}
{{- range ternary .ports list (eq $external.type "TLSRoute") }}
{{- $isKafka := eq .name "external" }}
---
apiVersion: gateway.networking.k8s.io/v1
kind: TLSRoute
metadata:
  name: "{{ $name }}{{ if not $isKafka }}-grpc{{ end }}"
spec:
  parentRefs: {{ (ternary $external $external.grpc $isKafka).parentRefs | toJson }}
  hostnames: [{{ $host | replace "{id}" $id | quote }}]
  rules:
    - backendRefs: [{ name: {{ quote $name }}, port: {{ .port }} }]
{{- end }}
{{- end }}
{{- end }}

{{- /* The ways in, as JSON: one for the first connection, one for each broker, and in a site one for each controller. */ -}}
{{- define "moldau.externalServices" }}
  {{- $site := include "moldau.site" . | fromJson }}
  {{- $services := list }}
  {{- if and (include "moldau.hasExternal" .) $site.brokers }}
    {{- $shards := include "moldau.shardPorts" . | fromYamlArray }}
    {{- range $index := until (add1 $site.brokers | int) }}
      {{- $ports := list }}
      {{- range $shard := ternary (slice $shards 0 1) $shards (eq $index 0) }}
        {{- range $listener, $port := dict "external" $.Values.external.port "grpc" $site.grpcPort }}
          {{- if $port }}
            {{- $ports = append $ports (dict "name" (print $listener $shard.suffix) "port" (add $port $shard.offset) "nodePort" (add $port $shard.offset $index)) }}
          {{- end }}
        {{- end }}
      {{- end }}
      {{- $id := ternary "bootstrap" (add $site.firstId $index -1 | toString) (eq $index 0) }}
      {{- $services = append $services (dict "id" $id "role" "broker" "ordinal" (sub $index 1) "ports" $ports) }}
    {{- end }}
  {{- end }}
  {{- range until (ternary 0 (int $site.controllers) (empty $site.name)) }}
    {{- $port := dict "name" "controller" "port" $site.grpcPort "nodePort" (include "moldau.grpcPort" (list $site "controller" .) | int) }}
    {{- $id := add (include "moldau.firstId" (list $site "controller")) . | toString }}
    {{- $services = append $services (dict "id" $id "role" "controller" "ordinal" . "ports" (list $port)) }}
  {{- end }}
  {{- toJson $services }}
{{- end }}

{{- /* Not empty if brokers name their outside address to all gRPC clients, and to each other. */ -}}
{{- define "moldau.advertisesGrpc" }}
  {{- if and (include "moldau.site" . | fromJson).grpcPort (dig "advertise" true (.Values.external.grpc | default dict)) }}true{{ end }}
{{- end }}

{{- define "moldau.guardGrpc" }}
  {{- $external := .Values.external }}
  {{- $site := include "moldau.site" . | fromJson }}
  {{- if and $external.grpc (not (and $site.grpcPort (include "moldau.hasExternal" .))) }}
    {{- fail "external.grpc would have no effect: set external.type and external.grpc.port" }}
  {{- end }}
  {{- if $site.grpcPort }}
    {{- if include "moldau.isEgressClosed" . }}
      {{- fail "all pods must reach the outside addresses of the nodes: allow them in networkPolicy.extraEgress" }}
    {{- end }}
    {{- include "moldau.guardGrpcPorts" . }}
    {{- $parents := ($external.grpc).parentRefs | default list }}
    {{- if eq (empty $parents) (eq $external.type "TLSRoute") }}
      {{- fail "external.grpc.parentRefs must name a listener of a gateway exactly if external.type is TLSRoute" }}
    {{- end }}
    {{- range $parent := $parents }}
      {{- range $external.parentRefs }}
        {{- $differs := or (and .sectionName $parent.sectionName (ne .sectionName $parent.sectionName)) (and .port $parent.port (ne (int .port) (int $parent.port))) }}
        {{- if and (deepEqual (pick . "name" "namespace") (pick $parent "name" "namespace")) (not $differs) }}
          {{- fail "both protocols have the same hosts, so they need two listeners of the gateway: give external.parentRefs and external.grpc.parentRefs each another sectionName" }}
        {{- end }}
      {{- end }}
    {{- end }}
  {{- end }}
{{- end }}

{{- define "moldau.guardGrpcPorts" }}
  {{- $isNodePort := eq .Values.external.type "NodePort" }}
  {{- $bounds := ternary (list 30000 32767) (list 1 65535) $isNodePort }}
  {{- $taken := dict }}
  {{- range $service := include "moldau.externalServices" . | fromJsonArray }}
    {{- range .ports }}
      {{- $port := ternary .nodePort .port $isNodePort | int }}
      {{- if or (lt $port (first $bounds)) (gt $port (last $bounds)) }}
        {{- fail (printf "the external service %s would have the port %d: choose a gRPC port that keeps all within %s" $service.id $port (join " to " $bounds)) }}
      {{- end }}
      {{- $key := print (ternary "" $service.id $isNodePort) ":" $port }}
      {{- if hasKey $taken $key }}{{ fail (printf "the external port %d would be used twice: move the gRPC port further from external.port" $port) }}{{ end }}
      {{- $_ := set $taken $key true }}
    {{- end }}
  {{- end }}
{{- end }}
