{{- /* For each of console, registry, gateway and Connect: the ways to its port. */ -}}
{{- define "moldau.platformAccess" }}
{{- $hasTls := include "moldau.hasTls" . }}
{{- range $service, $own := include "moldau.platform" . | fromJson }}
{{- $labels := include "moldau.podLabels" (list $ $service) | fromYaml | toJson }}
{{- $name := quote .name }}
{{- $authorities := include "moldau.authorities" (list $ $service) | fromJson }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  {{- with .serviceAnnotations }}
  annotations: {{ toJson . }}
  {{- end }}
spec:
  type: ClusterIP
  selector: {{ $labels }}
  ports: [{ name: {{ .scheme }}, appProtocol: {{ .scheme }}, port: {{ .port }}, targetPort: {{ .scheme }} }]
{{- with .ingress }}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{ $name }}
  annotations: {{ merge (.annotations | default dict) (dict "nginx.ingress.kubernetes.io/backend-protocol" (upper $own.scheme)) | toJson }}
spec:
  {{- with .className }}
  ingressClassName: {{ quote . }}
  {{- end }}
  {{- if or $hasTls .tlsSecret }}
  tls:
    - hosts: [{{ quote .host }}]
      {{- with .tlsSecret }}
      secretName: {{ quote . }}
      {{- end }}
  {{- end }}
  rules:
    - host: {{ quote .host }}
      http:
        paths:
          - { path: /, pathType: Prefix, backend: { service: { name: {{ $name }}, port: { name: {{ $own.scheme }} } } } }
{{- end }}
{{- with .route }}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: {{ $name }}
spec:
  parentRefs: {{ toJson .parentRefs }}
  hostnames: [{{ quote .host }}]
  rules:
    - backendRefs: [{ name: {{ $name }}, port: {{ $own.port }} }]
{{- if $hasTls }}
---
apiVersion: gateway.networking.k8s.io/v1
kind: BackendTLSPolicy
metadata:
  name: {{ $name }}
spec:
  targetRefs: [{ group: "", kind: Service, name: {{ $name }} }]
  validation:
    hostname: {{ quote $own.host }}
    caCertificateRefs:
      {{- range $kind, $_ := ternary $authorities (dict "configMap" (dict "name" .caConfigMap "key" "ca.crt")) (empty .caConfigMap) }}
      {{- if ne .key "ca.crt" }}{{ fail (printf "a gateway reads only the key ca.crt: change tls.trustBundle.key, or set %s.route.caConfigMap" $service) }}{{ end }}
      - { group: "", kind: {{ title $kind }}, name: {{ quote .name }} }
      {{- end }}
{{- end }}
{{- end }}
{{- if $.Values.networkPolicy.enabled }}
{{- $release := dict "podSelector" (dict "matchLabels" (include "moldau.releaseLabels" $ | fromYaml)) }}
{{- $clients := ternary $.Values.networkPolicy.clients list (has $service (list "registry" "gateway")) }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ $name }}
spec:
  podSelector: { matchLabels: {{ $labels }} }
  policyTypes: [Ingress]
  ingress:
    - from: {{ concat (list $release) $clients .clients $.Values.networkPolicy.monitors | toJson }}
      ports: [{ port: {{ .port }} }]
{{- end }}
{{- if $.Values.monitoring.podMonitor }}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ $name }}
  labels: {{ toJson $.Values.monitoring.labels }}
spec:
  selector:
    matchLabels: {{ $labels }}
  podMetricsEndpoints:
    - port: {{ .scheme }}
      path: /metrics
      interval: {{ quote $.Values.monitoring.interval }}
      {{- if $hasTls }}
      scheme: https
      tlsConfig:
        serverName: {{ quote .host }}
        ca: {{ toJson $authorities }}
      basicAuth:
        username: { name: "{{ include "moldau.name" $ }}-metrics-user", key: name }
        password: { name: {{ include "moldau.loginSecret" $ | quote }}, key: metrics }
      {{- end }}
{{- end }}
{{- end }}
{{- if and $hasTls .Values.monitoring.podMonitor (include "moldau.platform" . | fromJson) }}
---
# A PodMonitor takes the name of a user only from a secret.
apiVersion: v1
kind: Secret
metadata:
  name: "{{ include "moldau.name" . }}-metrics-user"
data: { name: {{ b64enc "moldau-metrics" }} }
{{- end }}
{{- end }}
