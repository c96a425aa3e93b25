{{- /* What all pods and containers have. It meets the restricted level of the Pod Security Standards. */ -}}

{{- define "moldau.pod" -}}
# A service "moldau" would give each container MOLDAU_PORT, which nodes of earlier versions refuse.
enableServiceLinks: false
automountServiceAccountToken: false
securityContext:
  runAsNonRoot: true
  {{- if not .Values.openShift }}
  runAsUser: 10001
  runAsGroup: 10001
  fsGroup: 10001
  {{- end }}
  # The default visits every segment file at each start.
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: { type: RuntimeDefault }
{{- with .Values.image.pullSecrets }}
imagePullSecrets:
  {{- range . }}
  - name: {{ quote . }}
  {{- end }}
{{- end }}
{{- end }}

{{- define "moldau.container" -}}
image: {{ printf "%s:%s" .Values.image.repository (.Values.image.tag | default .Chart.AppVersion) | quote }}
imagePullPolicy: {{ .Values.image.pullPolicy }}
terminationMessagePolicy: FallbackToLogsOnError
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: { drop: [ALL] }
{{- end }}

{{- /* A volume "tls" with a certificate. Takes what moldau.tlsSecret takes. */ -}}
{{- define "moldau.tlsVolume" -}}
name: tls
{{- if (first .).Values.tls.trustBundle }}
projected:
  defaultMode: 0440
  sources:
    - secret: { name: {{ include "moldau.tlsSecret" . | quote }}, items: [{ key: tls.crt, path: tls.crt }, { key: tls.key, path: tls.key }] }
    {{- range $kind, $_ := include "moldau.authorities" . | fromJson }}
    - {{ $kind }}: { name: {{ quote .name }}, items: [{ key: {{ quote .key }}, path: ca.crt }] }
    {{- end }}
{{- else }}
secret: { secretName: {{ include "moldau.tlsSecret" . | quote }}, defaultMode: 0440 }
{{- end }}
{{- end }}

{{- /* A volume "api" with the credentials for the API server. */ -}}
{{- define "moldau.apiVolume" -}}
name: api
projected:
  sources:
    - serviceAccountToken: { path: token, expirationSeconds: 600 }
    - configMap: { name: kube-root-ca.crt, items: [{ key: ca.crt, path: ca.crt }] }
{{- end }}

{{- /* Keeps pods on different machines. Takes the root, and their labels as JSON. */ -}}
{{- define "moldau.apart" -}}
affinity:
  podAntiAffinity:
    {{- $term := printf "{ topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: %s } }" (last .) }}
    {{- if (first .).Values.onePerMachine }}
    requiredDuringSchedulingIgnoredDuringExecution: [{{ $term }}]
    {{- else }}
    preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 100, podAffinityTerm: {{ $term }} }]
    {{- end }}
{{- end }}
