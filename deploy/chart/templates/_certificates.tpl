{{- /* The hosts that the certificate of the nodes must name, separated by commas. */ -}}
{{- define "moldau.nodeHosts" }}
  {{- $name := include "moldau.name" . }}
  {{- $domain := include "moldau.domain" . }}
  {{- $inNamespace := printf "%s.%s" $name .Release.Namespace }}
  {{- $hosts := list (include "moldau.bootstrapHost" .) (print $inNamespace ".svc") $inNamespace $name }}
  {{- range list "broker" "controller" }}{{ $hosts = append $hosts (printf "*.%s-%s.%s" $name . $domain) }}{{ end }}
  {{- $site := include "moldau.site" . | fromJson }}
  {{- if or $site.grpcPort (not .Values.external.tlsSecret) }}
    {{- range include "moldau.externalServices" . | fromJsonArray }}
      {{- $hosts = append $hosts ($site.host | replace "{id}" .id) }}
    {{- end }}
  {{- end }}
  {{- uniq $hosts | join "," }}
{{- end }}

{{- /* Resources of cert-manager. The subjects are those of `moldau security init`. */ -}}
{{- define "moldau.certificates" }}
{{- if and .Values.tls.trustBundle (not (include "moldau.hasTls" .)) }}
  {{- fail "tls.trustBundle would have no effect with tls.source=none" }}
{{- end }}
{{- if eq .Values.tls.source "cert-manager" }}
{{- /* Only an install knows the kinds and can look up. A mere rendering may be applied after cert-manager has come. */}}
{{- $apis := .Capabilities.APIVersions }}
{{- if and ($apis.Has "v1/ConfigMap") (not ($apis.Has "cert-manager.io/v1")) (lookup "v1" "ConfigMap" .Release.Namespace "kube-root-ca.crt") }}
  {{- fail "this Kubernetes cluster has no cert-manager: install it, or set tls.source=secrets and create the certificates yourself" }}
{{- end }}
{{- $name := include "moldau.name" . }}
{{- $issuer := .Values.tls.certManager.issuerRef }}
{{- if not $issuer }}
{{- $issuer = dict "name" (print $name "-authority") "kind" "Issuer" }}
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: "{{ $name }}-self-signed"
spec:
  selfSigned: {}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ quote $issuer.name }}
spec:
  isCA: true
  commonName: {{ quote $issuer.name }}
  secretName: "{{ $issuer.name }}-tls"
  duration: 87600h
  # With a new key, renewed nodes and the others would not trust each other.
  privateKey: { algorithm: ECDSA, size: 256, rotationPolicy: Never }
  issuerRef: { name: "{{ $name }}-self-signed", kind: Issuer }
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: {{ quote $issuer.name }}
spec:
  ca: { secretName: "{{ $issuer.name }}-tls" }
{{- end }}
{{- $services := include "moldau.platform" . | fromJson }}
{{- range $holder := concat (list "nodes" "admin" "metrics") (keys $services | sortAlpha) }}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: "{{ $name }}-{{ $holder }}"
spec:
  secretName: {{ include "moldau.tlsSecret" (list $ $holder) | quote }}
  duration: {{ quote $.Values.tls.certManager.duration }}
  privateKey: { algorithm: ECDSA, size: 256, encoding: PKCS8, rotationPolicy: Always }
  issuerRef: {{ toJson $issuer }}
  {{- if eq $holder "nodes" }}
  commonName: node
  subject: { organizationalUnits: [moldau-nodes] }
  dnsNames: {{ include "moldau.nodeHosts" $ | splitList "," | toJson }}
  usages: [digital signature, server auth, client auth]
  {{- else if hasKey $services $holder }}
  commonName: "{{ $name }}-{{ $holder }}"
  dnsNames: {{ (get $services $holder).hosts | toJson }}
  usages: [digital signature, server auth]
  {{- else }}
  commonName: {{ $holder }}
  usages: [digital signature, client auth]
  {{- end }}
{{- end }}
{{- end }}
{{- end }}
