{{- /*
Policies add up. The first closes all pods of the release, and the others open ports. A rule with an empty list of peers
admits everybody, so such a rule is left out.
*/ -}}
{{- define "moldau.networkPolicies" }}
{{- $policy := .Values.networkPolicy }}
{{- if $policy.enabled }}
{{- $name := include "moldau.name" . }}
{{- $outside := list }}
{{- range .Values.external.sourceRanges }}{{ $outside = append $outside (dict "ipBlock" (dict "cidr" .)) }}{{ end }}
{{- $release := dict "matchLabels" (include "moldau.releaseLabels" . | fromYaml) }}
{{- $brokers := dict "matchLabels" (include "moldau.podLabels" (list . "broker") | fromYaml) }}
{{- $controllers := dict "matchLabels" (include "moldau.podLabels" (list . "controller") | fromYaml) }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ quote $name }}
spec:
  podSelector: {{ toJson $release }}
  policyTypes: [Ingress{{ if $policy.restrictEgress }}, Egress{{ end }}]
  {{- with $policy.monitors }}
  ingress:
    - { from: {{ toJson . }}, ports: [{ port: 19644 }] }
  {{- end }}
  {{- if $policy.restrictEgress }}
  egress:
    - to: [{ podSelector: {{ toJson $release }} }]
    - ports: [{ port: 53, protocol: UDP }, { port: 53, protocol: TCP }]
    # A policy sees the port of the pod behind a service, and the DNS of OpenShift listens on another.
    - to: [{ namespaceSelector: { matchLabels: { kubernetes.io/metadata.name: openshift-dns } } }]
      ports: [{ port: 5353, protocol: UDP }, { port: 5353, protocol: TCP }]
    {{- range $policy.extraEgress }}
    - {{ toJson . }}
    {{- end }}
  {{- end }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: "{{ $name }}-controller"
spec:
  podSelector: {{ toJson $controllers }}
  policyTypes: [Ingress]
  ingress:
    - from: [{ podSelector: {{ toJson $controllers }} }, { podSelector: {{ toJson $brokers }} }]
      ports: [{ port: 19090 }]
    {{- if .Values.sites }}
    - ports: [{ port: 19090 }]
      {{- with $outside }}
      from: {{ toJson . }}
      {{- end }}
    {{- end }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: "{{ $name }}-broker"
spec:
  podSelector: {{ toJson $brokers }}
  policyTypes: [Ingress]
  ingress:
    # The release includes the controllers, which probe the port of a broker to learn whether its process has ended.
    - from: {{ prepend $policy.clients (dict "podSelector" $release) | toJson }}
      ports:
        {{- range include "moldau.shardPorts" $ | fromYamlArray }}
        - port: {{ add 19100 .offset }}
        - port: {{ add 9092 .offset }}
        {{- end }}
    {{- if include "moldau.hasExternal" . }}
    - ports:
        {{- range include "moldau.shardPorts" $ | fromYamlArray }}
        - port: {{ add 9094 .offset }}
        {{- if (include "moldau.site" $ | fromJson).grpcPort }}
        - port: {{ add 19100 .offset }}
        {{- end }}
        {{- end }}
      {{- with $outside }}
      from: {{ toJson . }}
      {{- end }}
    {{- end }}
{{- with $egress := and $policy.restrictEgress (include "moldau.oidc" . | fromJson).egress }}
{{- range list "broker" "console" }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: "{{ $name }}-{{ . }}-oidc"
spec:
  podSelector: { matchLabels: {{ include "moldau.podLabels" (list $ .) | fromYaml | toJson }} }
  policyTypes: [Egress]
  egress: {{ toJson $egress }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
