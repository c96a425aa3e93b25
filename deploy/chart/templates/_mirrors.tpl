{{- /* A copier for each mirror. The mirror itself is state of the cluster, which a failover changes, so it is no value. */ -}}
{{- define "moldau.mirrors" }}
{{- range .Values.mirrors }}
{{- $component := print "mirror-" .name }}
{{- $args := list
  "--command-config" "/etc/moldau/chart/client.properties"
  "mirror" "run" .name "--exit-on-renewal" "--admin-listener" (ternary "[::]:19644" "0.0.0.0:19644" $.Values.ipv6)
}}
{{- if .sourceSecret }}
  {{- $args = concat $args (list "--source-config" (printf "/etc/moldau/sources/%s/client.properties" .name)) }}
{{- end }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: "{{ include "moldau.name" $ }}-{{ $component }}"
spec:
  replicas: {{ if include "moldau.awaitsRestore" $ }}0{{ else }}1{{ end }}
  selector:
    matchLabels: {{ include "moldau.podLabels" (list $ $component) | nindent 6 }}
  template:
    metadata:
      labels: {{ include "moldau.podLabels" (list $ $component) | nindent 8 }}
    spec:
      {{- /* No readiness probe: nobody connects to it, and an upgrade must not wait for a source that is down. */}}
      {{- include "moldau.toolPod" (dict
        "root" $
        "mirrors" (list .)
        "args" $args
        "resources" (.resources | default (fromYaml "{ requests: { cpu: 250m, memory: 1Gi }, limits: { memory: 1Gi } }"))
        "ports" (list (dict "name" "metrics" "containerPort" 19644))
        "livenessProbe" (fromYaml "{ httpGet: { path: /livez, port: metrics, scheme: HTTP }, timeoutSeconds: 5, failureThreshold: 6 }")
      ) | nindent 6 }}
{{- end }}
{{- end }}
