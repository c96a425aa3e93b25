{{- /* The shards in the pod of a broker. Their ports are 100 apart, which is the default of broker.shard.port.step. */ -}}

{{- /* `helm upgrade --reuse-values` of an older release has no value. */ -}}
{{- define "moldau.shards" }}{{ .Values.brokers.shards | default 1 | int }}{{ end }}

{{- /* The brokers of the cluster: each shard of each pod. */ -}}
{{- define "moldau.brokerCount" }}
  {{- $count := 0 }}
  {{- range include "moldau.sites" . | fromJsonArray }}{{ $count = add $count (mul .brokers (.shards | default 1)) }}{{ end }}
  {{- $count }}
{{- end }}

{{- /* A list with what each shard adds to the number and to the name of a port. */ -}}
{{- define "moldau.shardPorts" }}
{{- range until (include "moldau.shards" . | int) }}
- { offset: {{ mul . 100 }}, suffix: "{{ if . }}-{{ . }}{{ end }}" }
{{- end }}
{{- end }}

{{- define "moldau.guardShards" }}
  {{- $shards := include "moldau.shards" . | int }}
  {{- $replicas := int .Values.brokers.replicas }}
  {{- $external := .Values.external }}
  {{- if gt $shards 1 }}
    {{- if gt (include "moldau.brokerCount" . | int) 1000 }}
      {{- fail "a cluster has at most 1000 brokers, and each shard is one: lower brokers.shards" }}
    {{- end }}
    {{- $lastPort := add (int $external.port) (include "moldau.shardPorts" . | fromYamlArray | last).offset }}
    {{- if eq $external.type "TLSRoute" }}
      {{- fail "a TLSRoute tells brokers apart by their names, and the shards of a pod share one: use another external.type, or brokers.shards=1" }}
    {{- else if and (eq $external.type "NodePort") (or (gt $replicas 100) (gt (add $lastPort $replicas) 32767)) }}
      {{- fail "the node ports of shards are 100 apart, and end at 32767: use at most 100 pods, and lower external.port or brokers.shards" }}
    {{- else if and (eq $external.type "LoadBalancer") (gt $lastPort 65535) }}
      {{- fail "the ports of shards are 100 apart, and end at 65535: lower external.port" }}
    {{- end }}
    {{- with dig "limits" "memory" "" .Values.brokers.resources }}
      {{- $limit := toString . }}
      {{- $unit := regexFind "[A-Za-z]*$" $limit }}
      {{- $factor := get (dict "" 1 "k" 1e3 "M" 1e6 "G" 1e9 "Ki" 1024 "Mi" 1048576 "Gi" 1073741824) $unit }}
      {{- if and $factor (lt (mulf (trimSuffix $unit $limit) $factor) (mulf $shards 536870912)) }}
        {{- fail (printf "%d shards would share a memory limit of %s, and each needs at least 512Mi, better 2Gi: raise brokers.resources" $shards $limit) }}
      {{- end }}
    {{- end }}
  {{- end }}
{{- end }}
