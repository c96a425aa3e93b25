{{- /* Names and labels. Each label is quoted, because YAML reads a release "n" as false. */ -}}

{{- define "moldau.name" }}
  {{- .Values.fullnameOverride | default (ternary .Release.Name (print .Release.Name "-moldau") (contains "moldau" .Release.Name)) }}
{{- end }}

{{- /* What follows the name of a service in DNS. */ -}}
{{- define "moldau.domain" }}{{ .Release.Namespace }}.svc.{{ .Values.clusterDomain }}{{ end }}

{{- define "moldau.bootstrapHost" }}{{ include "moldau.name" . }}.{{ include "moldau.domain" . }}{{ end }}

{{- /* Selects all pods of the release. */ -}}
{{- define "moldau.releaseLabels" -}}
app.kubernetes.io/name: "moldau"
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{- /* Selects the pods of one component. Takes the root and the component. */ -}}
{{- define "moldau.podLabels" -}}
{{ include "moldau.releaseLabels" (first .) }}
app.kubernetes.io/component: {{ last . | quote }}
{{- end }}

{{- /* Pods do not get these, or each version of the chart would restart them. */ -}}
{{- define "moldau.labels" -}}
{{ include "moldau.releaseLabels" . }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service | quote }}
helm.sh/chart: {{ printf "%s-%s" .Chart.Name .Chart.Version | replace "+" "_" | quote }}
{{- end }}

{{- define "moldau.hasTls" }}{{ if ne .Values.tls.source "none" }}true{{ end }}{{ end }}

{{- define "moldau.hasExternal" }}{{ if ne .Values.external.type "none" }}true{{ end }}{{ end }}

{{- /* The secret with a certificate. Takes the root and its holder: nodes, admin, metrics or a service. */ -}}
{{- define "moldau.tlsSecret" }}
  {{- get (first .).Values.tls.secrets (last .) | default (printf "%s-%s-tls" (include "moldau.name" (first .)) (last .)) }}
{{- end }}

{{- /* Where the authorities are that a holder trusts, as JSON: "secret" or "configMap", with name and key. Takes the same. */ -}}
{{- define "moldau.authorities" }}
  {{- $bundle := (first .).Values.tls.trustBundle | default (dict "secret" (include "moldau.tlsSecret" .)) }}
  {{- range $kind, $name := omit $bundle "key" }}{{ dict $kind (dict "name" $name "key" ($bundle.key | default "ca.crt")) | toJson }}{{ end }}
{{- end }}

{{- /* The controllers that may be down while a majority runs. */ -}}
{{- define "moldau.spareControllers" }}{{ div (sub (include "moldau.total" (list . "controllers")) 1) 2 }}{{ end }}
