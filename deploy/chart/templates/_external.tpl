{{- /* "bootstrap" and the ids of the brokers, separated by blanks. */ -}}
{{- define "moldau.externalIds" }}bootstrap {{ until (int .Values.brokers.replicas) | join " " }}{{ end }}

{{- /* A service for each of them, and a route if there is a gateway. */ -}}
{{- define "moldau.external" }}
{{- $external := .Values.external }}
{{- if include "moldau.hasExternal" . }}
{{- range $index, $id := include "moldau.externalIds" . | splitList " " }}
{{- $name := printf "%s-external-%s" (include "moldau.name" $) $id }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ quote $name }}
  {{- with $external.annotations }}
  annotations: {{ toJson . | replace "{id}" $id }}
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
    {{- include "moldau.podLabels" (list $ "broker") | nindent 4 }}
    {{- if ne $id "bootstrap" }}
    statefulset.kubernetes.io/pod-name: "{{ include "moldau.name" $ }}-broker-{{ $id }}"
    {{- end }}
  ports:
    {{- $shards := include "moldau.shardPorts" $ | fromYamlArray }}
    {{- range ternary (slice $shards 0 1) $shards (eq $id "bootstrap") }}
    - name: external{{ .suffix }}
      port: {{ add (int $external.port) .offset }}
      targetPort: external{{ .suffix }}
      {{- if eq $external.type "NodePort" }}
      nodePort: {{ add (int $external.port) $index .offset }}
      {{- end }}
    {{- end }}
{{- if eq $external.type "TLSRoute" }}
---
apiVersion: gateway.networking.k8s.io/v1
kind: TLSRoute
metadata:
  name: {{ quote $name }}
spec:
  parentRefs: {{ toJson $external.parentRefs }}
  hostnames: [{{ $external.host | replace "{id}" $id | quote }}]
  rules:
    - backendRefs: [{ name: {{ quote $name }}, port: {{ int $external.port }} }]
{{- end }}
{{- end }}
{{- end }}
{{- end }}
