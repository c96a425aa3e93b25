{{- /* The copiers of each mirror. The mirror itself is state of the cluster, which a failover changes, so it is no value. */ -}}
{{- define "moldau.mirrors" }}
{{- range .Values.mirrors }}
{{- $component := print "mirror-" .name }}
{{- $labels := include "moldau.podLabels" (list $ $component) | fromYaml | toJson }}
{{- $replicas := .replicas | default 1 | int }}
{{- $args := list
  "--command-config" "/etc/moldau/chart/client.properties"
  "mirror" "run" .name "--exit-on-renewal" "--admin-listener" (ternary "[::]:19644" "0.0.0.0:19644" $.Values.ipv6)
}}
{{- if .sourceSecret }}
  {{- $args = concat $args (list "--source-config" (printf "/etc/moldau/sources/%s/client.properties" .name)) }}
{{- end }}
{{- $probe := "{ httpGet: { path: /livez, port: metrics, scheme: HTTP }, timeoutSeconds: 5, failureThreshold: 6 }" | fromYaml }}
{{- $pod := dict
  "root" $
  "mirrors" (list .)
  "args" $args
  "resources" (.resources | default (fromYaml "{ requests: { cpu: 250m, memory: 1Gi }, limits: { memory: 1Gi } }"))
  "ports" (list (dict "name" "metrics" "containerPort" 19644))
  "livenessProbe" $probe
}}
{{- /* One of two may go once the other has read its mirror. With /readyz, an upgrade would wait for a source that is down. */}}
{{- if gt $replicas 1 }}{{ $_ := set $pod "readinessProbe" $probe }}{{ end }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: "{{ include "moldau.name" $ }}-{{ $component }}"
spec:
  replicas: {{ if include "moldau.awaitsRestore" $ }}0{{ else }}{{ $replicas }}{{ end }}
  {{- if gt $replicas 1 }}
  # A third pod may find no machine.
  strategy: { type: RollingUpdate, rollingUpdate: { maxSurge: 0, maxUnavailable: 1 } }
  {{- end }}
  selector:
    matchLabels: {{ $labels }}
  template:
    metadata:
      labels: {{ $labels }}
    spec:
      {{- include "moldau.toolPod" $pod | nindent 6 }}
{{- if gt $replicas 1 }}
      {{- include "moldau.apart" (list $ $labels) | nindent 6 }}
      topologySpreadConstraints:
        - { topologyKey: {{ quote $.Values.zones.label }}, maxSkew: 1, whenUnsatisfiable: ScheduleAnyway, labelSelector: { matchLabels: {{ $labels }} } }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: "{{ include "moldau.name" $ }}-{{ $component }}"
spec:
  maxUnavailable: 1
  unhealthyPodEvictionPolicy: AlwaysAllow
  selector:
    matchLabels: {{ $labels }}
{{- end }}
{{- end }}
{{- end }}
