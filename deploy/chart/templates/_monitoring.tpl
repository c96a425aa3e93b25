{{- /* Resources of the Prometheus operator and of Grafana's sidecar. */ -}}
{{- define "moldau.monitoring" }}
{{- $name := include "moldau.name" . }}
{{- $monitoring := .Values.monitoring }}
{{- if $monitoring.podMonitor }}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ quote $name }}
  labels: {{ toJson $monitoring.labels }}
spec:
  selector:
    matchLabels: {{ include "moldau.releaseLabels" . | nindent 6 }}
  podMetricsEndpoints:
    - port: admin
      path: /metrics
      interval: {{ quote $monitoring.interval }}
      relabelings:
        # The default is the address, which changes with each restart. The old one would count as a node that is down.
        - { action: replace, sourceLabels: [__meta_kubernetes_pod_name], targetLabel: instance }
      {{- if include "moldau.hasTls" . }}
      {{- $secret := include "moldau.tlsSecret" (list . "metrics") | quote }}
      scheme: https
      tlsConfig:
        serverName: {{ include "moldau.bootstrapHost" . | quote }}
        ca: {{ include "moldau.authorities" (list . "metrics") }}
        cert: { secret: { name: {{ $secret }}, key: tls.crt } }
        keySecret: { name: {{ $secret }}, key: tls.key }
      {{- end }}
    # The operator and the mirrors.
    - { port: metrics, path: /metrics, interval: {{ quote $monitoring.interval }} }
{{- end }}
{{- if $monitoring.rules }}
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ quote $name }}
  labels: {{ toJson $monitoring.labels }}
spec: {{ .Files.Get "monitoring/rules.yaml" | fromYaml | toJson }}
{{- end }}
{{- if $monitoring.dashboard }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: "{{ $name }}-dashboard"
  labels: { grafana_dashboard: "1" }
data:
  moldau.json: {{ .Files.Get "monitoring/dashboard.json" | toJson }}
{{- end }}
{{- end }}
