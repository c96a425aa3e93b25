{{- /* The names of the pods, and the address for the first connection of clients within Kubernetes. */ -}}
{{- define "moldau.services" }}
{{- $name := include "moldau.name" . }}
{{- $brokerPorts := list }}
{{- range $shard := include "moldau.shardPorts" . | fromYamlArray }}
  {{- range $listener, $port := dict "grpc" 19100 "kafka" 9092 }}
    {{- $portName := print $listener $shard.suffix }}
    {{- $brokerPorts = append $brokerPorts (dict "name" $portName "port" (add $port $shard.offset) "targetPort" $portName) }}
  {{- end }}
{{- end }}
{{- range $role, $ports := dict "broker" (toJson $brokerPorts) "controller" "[{ name: controller, port: 19090, targetPort: controller }]" }}
---
apiVersion: v1
kind: Service
metadata:
  name: "{{ $name }}-{{ $role }}"
spec:
  clusterIP: None
  # A node becomes ready only after others have reached it by its name.
  publishNotReadyAddresses: true
  selector: {{ include "moldau.podLabels" (list $ $role) | nindent 4 }}
  ports: {{ $ports }}
{{- end }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ quote $name }}
spec:
  type: ClusterIP
  selector: {{ include "moldau.podLabels" (list . "broker") | nindent 4 }}
  # The first shard of a pod tells a client where all others are.
  ports: {{ slice $brokerPorts 0 2 | toJson }}
{{- end }}
